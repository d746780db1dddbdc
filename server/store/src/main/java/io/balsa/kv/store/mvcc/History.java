package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StoreCounters;
import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.kv.store.model.ValueLoading.ValueSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The superseded versions of keys (overwritten or deleted), ordered by key and then by revision. A
/// version's *end* is the revision that superseded it. Their values are on disk.
///
/// The latest versions are kept separately, so the history adds no cost to reads of the latest
/// revision. Confined to one thread, except for the result of [#freeze].
public final class History {
    private final ValueSource values;
    private final StoreCounters counters;
    private final List<HistoryChunk> chunks = new ArrayList<>();

    /// The first key of each chunk, so that a write finds its chunk without visiting others: it
    /// would miss the CPU's cache twice for each. That of the first chunk is never compared.
    private final List<byte[]> firstKeys = new ArrayList<>();

    private final View now;
    private @Nullable View frozen;

    /// Incremented by each freeze. Chunks of earlier generations are shared and immutable.
    private long generation;

    private long compactedRevision;

    /// The next chunk to sweep for compacted versions.
    private int unswept = Integer.MAX_VALUE;

    private boolean mustSweepAgain;

    /// Of any version that was ever added.
    private final AtomicInteger longestKeyBytes = new AtomicInteger();

    History(ValueSource values, StoreCounters counters) {
        this.counters = counters;
        this.values = values;
        this.now = new View(chunks, values, longestKeyBytes);
    }

    /// Adds a version that was superseded at `end`, later than all others of its key.
    void add(KeyValue keyValue, long end) {
        frozen = null;
        if (keyValue.key().size() > longestKeyBytes.get()) {
            longestKeyBytes.set(keyValue.key().size());
        }
        if (chunks.isEmpty()) {
            chunks.add(new HistoryChunk(generation));
            firstKeys.add(keyValue.key().array());
        }
        var index = lastChunkOf(keyValue.key());
        var chunk = own(index);
        var slot = chunk.slot(keyValue.key(), end);
        chunk.insert(slot, keyValue, end);
        if (chunk.isFull()) {
            // Chunks stay full if versions come in order, as from a snapshot. Elsewhere, descending
            // keys would get a chunk each.
            var isAtEnd = index == chunks.size() - 1 && slot == chunk.size() - 1;
            var cut = isAtEnd ? slot : chunk.size() / 2;
            chunks.set(index, new HistoryChunk(generation).addAll(chunk, 0, cut, 0));
            chunks.add(index + 1, new HistoryChunk(generation).addAll(chunk, cut, chunk.size(), 0));
            firstKeys.add(index + 1, chunk.keyArray(cut));
            if (index < unswept && unswept < chunks.size()) {
                unswept++;
            }
        }
    }

    /// The last chunk that does not start after `key`.
    private int lastChunkOf(Bytes key) {
        var low = 1;
        var high = firstKeys.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(firstKeys.get(middle), key.array()) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /// Marks revisions before this one as unreadable. [#sweep] frees their versions.
    void compact(long revision) {
        compactedRevision = revision;
        // A sweep in progress goes on, and then starts over, so that frequent compactions cannot
        // keep it from the last keys.
        mustSweepAgain = unswept < chunks.size();
        unswept = mustSweepAgain ? unswept : 0;
    }

    /// Frees some compacted versions, in microseconds. Returns false when none are left.
    boolean sweep() {
        if (unswept >= chunks.size()) {
            unswept = mustSweepAgain ? 0 : Integer.MAX_VALUE;
            mustSweepAgain = false;
            return unswept == 0;
        }
        var chunk = chunks.get(unswept);
        var fitsPrevious = unswept > 0 && chunks.get(unswept - 1).hasCapacityFor(chunk);
        if (chunk.oldestEnd() > compactedRevision && !fitsPrevious) {
            unswept++;
            return true;
        }
        frozen = null;
        var rest = new HistoryChunk(generation).addAll(chunk, 0, chunk.size(), compactedRevision);
        counters.add(Counter.VERSIONS_COMPACTED, chunk.size() - rest.size());
        if (rest.size() == 0) {
            remove(unswept);
        } else if (unswept > 0 && chunks.get(unswept - 1).hasCapacityFor(rest)) {
            own(unswept - 1).addAll(rest, 0, rest.size(), 0);
            remove(unswept);
        } else {
            firstKeys.set(unswept, rest.keyArray(0));
            chunks.set(unswept++, rest);
        }
        return true;
    }

    private void remove(int index) {
        chunks.remove(index);
        firstKeys.remove(index);
    }

    /// Each takes a few hundred bytes, whatever it holds.
    int chunkCount() {
        return chunks.size();
    }

    /// A live view, valid on this thread until the next change.
    View now() {
        return now;
    }

    /// A point-in-time view. Cheap, and readable on any thread.
    View freeze() {
        if (frozen == null) {
            frozen = new View(List.copyOf(chunks), values, longestKeyBytes);
            generation++;
        }
        return frozen;
    }

    /// Removes all versions.
    void clear() {
        frozen = null;
        chunks.clear();
        firstKeys.clear();
        compactedRevision = 0;
        unswept = Integer.MAX_VALUE;
    }

    /// The chunk at `index`, copied first if it is shared.
    private HistoryChunk own(int index) {
        var chunk = chunks.get(index);
        if (chunk.generation() != generation) {
            chunk = chunk.copy(generation);
            chunks.set(index, chunk);
        }
        return chunk;
    }

    /// Visits superseded versions.
    @FunctionalInterface
    interface EndVisitor {
        /// Returns true to continue.
        ///
        /// @param end the revision that overwrote or deleted `keyValue`
        boolean visit(KeyValue keyValue, long end);
    }

    /// The history up to some revision.
    public static final class View {
        private final List<HistoryChunk> chunks;
        private final ValueSource values;
        private final AtomicInteger longestKeyBytes;

        private View(List<HistoryChunk> chunks, ValueSource values, AtomicInteger longestKeyBytes) {
            this.chunks = chunks;
            this.values = values;
            this.longestKeyBytes = longestKeyBytes;
        }

        /// An upper bound on the size of its keys.
        int longestKeyBytes() {
            return longestKeyBytes.get();
        }

        /// The versions of the keys in a range that end after `revision`.
        Cursor at(long revision, KeyRange keys) {
            return new Cursor(revision, keys);
        }

        /// Visits the versions of a key that ended after `revision`, newest first.
        void scanBack(Bytes key, long revision, EndVisitor visitor) {
            if (chunks.isEmpty()) {
                return;
            }
            var index = indexOfChunk(key, Long.MAX_VALUE);
            for (var slot = chunks.get(index).slot(key, Long.MAX_VALUE) - 1; ; slot--) {
                if (slot < 0) {
                    if (index == 0) {
                        return;
                    }
                    slot = chunks.get(--index).size() - 1;
                }
                var chunk = chunks.get(index);
                if (!chunk.hasKey(slot, key)
                        || chunk.end(slot) <= revision
                        || !visitor.visit(chunk.keyValue(slot, values), chunk.end(slot))) {
                    return;
                }
            }
        }

        /// A cheap upper bound on the number of versions in a range.
        long countMax(KeyRange keys) {
            if (chunks.isEmpty() || keys.isEmpty()) {
                return 0;
            }
            var from = indexOfChunk(keys.key(), 0);
            var last = keys.isSingle() ? keys.key() : keys.end();
            var to = keys.isUnbounded() ? chunks.size() - 1 : indexOfChunk(last, Long.MAX_VALUE);
            return chunks.get(from).size() + (long) (to - from) * HistoryChunk.VERSIONS_MAX;
        }

        /// The chunk that holds, or would hold, the version of `key` that ended at `end`.
        private int indexOfChunk(Bytes key, long end) {
            var low = 1;
            var high = chunks.size();
            while (low < high) {
                var middle = (low + high) >>> 1;
                if (chunks.get(middle).compare(0, key, end) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low - 1;
        }

        /// Iterates over versions in order.
        final class Cursor {
            private final long revision;
            private final KeyRange keys;
            private int index;
            private int slot;

            private Cursor(long revision, KeyRange keys) {
                this.revision = revision;
                this.keys = keys;
                if (keys.isEmpty() || chunks.isEmpty()) {
                    index = chunks.size();
                } else {
                    moveTo(keys.key(), revision + 1);
                }
            }

            /// The first version of the next key, or null at the end. It is the key's only
            /// candidate for the revision, and was visible then unless it was written later.
            @Nullable KeyValue next() {
                var version = nextVersion();
                if (version == null) {
                    return null;
                }
                var key = version.keyValue().key();
                var chunk = chunks.get(index);
                if (slot == chunk.size() || chunk.hasKey(slot, key)) {
                    moveTo(key, Long.MAX_VALUE);
                }
                return version.keyValue();
            }

            /// The next version, of the same key or a later one; null at the end.
            @Nullable KeyVersion nextVersion() {
                while (index < chunks.size()) {
                    var chunk = chunks.get(index);
                    if (slot < chunk.size() && !keys.contains(chunk.key(slot))) {
                        index = chunks.size();
                    } else if (slot == chunk.size() || chunk.newestEnd() <= revision) {
                        index++;
                        slot = 0;
                    } else {
                        var end = chunk.end(slot++);
                        if (end > revision) {
                            return new KeyVersion(chunk.keyValue(slot - 1, values), end);
                        }
                    }
                }
                return null;
            }

            private void moveTo(Bytes key, long end) {
                index = indexOfChunk(key, end);
                slot = chunks.get(index).slot(key, end);
            }
        }
    }

    /// A version of a key, and how long it was current.
    ///
    /// @param end the revision that overwrote or deleted it; [#NO_END] for the latest version
    public record KeyVersion(KeyValue keyValue, long end) {
        public static final long NO_END = Long.MAX_VALUE;

        /// By key, then by revision.
        public static final Comparator<KeyVersion> ORDER =
                Comparator.comparing((KeyVersion version) -> version.keyValue.key())
                        .thenComparingLong(version -> version.keyValue.modRevision());

        public boolean isLatest() {
            return end == NO_END;
        }

        /// The last revision that changed it, by writing or by ending it.
        public long changedAt() {
            return isLatest() ? keyValue.modRevision() : end;
        }
    }
}
