package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The superseded versions of keys (overwritten or deleted), ordered by key and then by revision. A
/// version's *end* is the revision that superseded it.
///
/// The latest versions are kept separately, so the history adds no cost to reads of the latest
/// revision. Confined to one thread, except for the result of [#freeze].
public final class History {
    private final List<HistoryChunk> chunks = new ArrayList<>();
    private final View now = new View(chunks);
    private @Nullable View frozen;

    /// Incremented by each freeze. Chunks of earlier generations are shared and immutable.
    private long generation;

    private long bytes;
    private long compactedRevision;

    /// The next chunk to sweep for compacted versions.
    private int unswept = Integer.MAX_VALUE;

    /// Adds a version superseded at `end`, which is the latest revision.
    void add(KeyValue keyValue, long end) {
        frozen = null;
        if (chunks.isEmpty()) {
            chunks.add(new HistoryChunk(generation));
        }
        var index = now.indexOfChunk(keyValue.key(), end);
        var chunk = own(index);
        chunk.add(keyValue, end);
        bytes += keyValue.heapBytes();
        if (chunk.isFull()) {
            chunks.add(index + 1, chunk.split());
            if (index < unswept && unswept < chunks.size()) {
                unswept++;
            }
        }
    }

    /// Marks revisions before this one as unreadable. [#sweep] frees their versions.
    void compact(long revision) {
        compactedRevision = revision;
        unswept = 0;
    }

    /// Frees some compacted versions, in microseconds. Returns false when none are left.
    boolean sweep() {
        if (unswept >= chunks.size()) {
            unswept = Integer.MAX_VALUE;
            return false;
        }
        var chunk = chunks.get(unswept);
        if (chunk.oldestEnd() > compactedRevision) {
            unswept++;
            return true;
        }
        frozen = null;
        var rest = new HistoryChunk(generation);
        bytes -= chunk.copyTo(rest, compactedRevision);
        if (rest.size() == 0) {
            chunks.remove(unswept);
        } else if (unswept > 0 && chunks.get(unswept - 1).hasCapacityFor(rest)) {
            rest.copyTo(own(unswept - 1), compactedRevision);
            chunks.remove(unswept);
        } else {
            chunks.set(unswept++, rest);
        }
        return true;
    }

    /// Approximate heap size.
    long bytes() {
        return bytes;
    }

    /// A live view, valid on this thread until the next change.
    View now() {
        return now;
    }

    /// A point-in-time view. Cheap, and readable on any thread.
    View freeze() {
        if (frozen == null) {
            frozen = new View(List.copyOf(chunks));
            generation++;
        }
        return frozen;
    }

    /// Removes all versions.
    void clear() {
        frozen = null;
        chunks.clear();
        bytes = 0;
        compactedRevision = 0;
        unswept = Integer.MAX_VALUE;
    }

    /// The chunk at `index`, copied first if it is shared.
    private HistoryChunk own(int index) {
        var chunk = chunks.get(index);
        if (chunk.generation() != generation) {
            var copy = chunk.copy(generation);
            chunks.set(index, copy);
            return copy;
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

        private View(List<HistoryChunk> chunks) {
            this.chunks = chunks;
        }

        /// For each key in a range, the first version that ends after `revision`. It is the only
        /// candidate for that revision, and was visible then unless it was written later.
        Cursor at(long revision, KeyRange keys) {
            return new Cursor(revision, keys);
        }

        /// Visits the versions of a key that ended after `revision`, newest first.
        void scanBack(Bytes key, long revision, EndVisitor visitor) {
            if (chunks.isEmpty()) {
                return;
            }
            var index = indexOfChunk(key, Long.MAX_VALUE);
            for (var slot = chunks.get(index).slot(key, Long.MAX_VALUE); ; slot--) {
                while (slot == 0) {
                    if (index == 0) {
                        return;
                    }
                    index--;
                    slot = chunks.get(index).size();
                }
                var chunk = chunks.get(index);
                if (!chunk.hasKey(slot - 1, key) || !chunk.scanBack(slot - 1, revision, visitor)) {
                    return;
                }
            }
        }

        /// A cheap upper bound on the number of versions that a [Cursor] returns for a range.
        long countMax(KeyRange keys) {
            if (chunks.isEmpty() || keys.isEmpty()) {
                return 0;
            }
            var from = indexOfChunk(keys.key(), 0);
            var last = keys.isSingle() ? keys.key() : keys.end();
            var to = keys.isUnbounded() ? chunks.size() - 1 : indexOfChunk(last, Long.MAX_VALUE);
            var count = 0L;
            for (var i = from; i <= to; i++) {
                count += chunks.get(i).size();
            }
            return count;
        }

        /// The chunk that holds, or would hold, the version of `key` that ended at `end`.
        private int indexOfChunk(Bytes key, long end) {
            var low = 1;
            var high = chunks.size();
            while (low < high) {
                var middle = (low + high) >>> 1;
                if (!chunks.get(middle).isAfter(key, end)) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low - 1;
        }

        /// Iterates over versions in key order.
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

            /// The next version, or null at the end.
            @Nullable KeyValue next() {
                while (index < chunks.size()) {
                    var chunk = chunks.get(index);
                    if (slot < chunk.size() && !keys.contains(chunk.key(slot))) {
                        index = chunks.size();
                    } else if (slot == chunk.size() || chunk.newestEnd() <= revision) {
                        index++;
                        slot = 0;
                    } else if (chunk.newestEnd(slot) <= revision) {
                        slot++;
                    } else {
                        var keyValue = chunk.firstAfter(slot++, revision);
                        skipKey(keyValue.key());
                        return keyValue;
                    }
                }
                return null;
            }

            /// Skips the remaining versions of a key.
            private void skipKey(Bytes key) {
                var chunk = chunks.get(index);
                if (slot == chunk.size() || chunk.hasKey(slot, key)) {
                    moveTo(key, Long.MAX_VALUE);
                }
            }

            private void moveTo(Bytes key, long end) {
                index = indexOfChunk(key, end);
                slot = chunks.get(index).slot(key, end);
            }
        }
    }
}
