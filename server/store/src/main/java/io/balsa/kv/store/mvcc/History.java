package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The pairs that were overwritten or deleted, in the order of their keys, and of their revisions
/// where the key is the same.
///
/// The latest pairs are not in here, so that reads of now cost nothing more than without a history.
/// Confined to one thread, but for what [#freeze] returns.
public final class History {
    private final List<HistoryChunk> chunks = new ArrayList<>();
    private final View now = new View(chunks);
    private @Nullable View frozen;

    /// Grows when the history is frozen: chunks of earlier generations must not change any more.
    private long generation;

    private long bytes;
    private long compactedRevision;

    /// The next chunk to look through for pairs that nobody can read any more.
    private int unswept = Integer.MAX_VALUE;

    /// Adds a pair that was there until `end`, the revision of the latest change.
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

    /// Nobody reads at revisions before this one any more. What is of no use now goes with
    /// [#sweep].
    void compact(long revision) {
        compactedRevision = revision;
        unswept = 0;
    }

    /// Removes some of what is of no use any more, which takes microseconds. Returns false when
    /// nothing is left to do.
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

    /// About how much memory it takes.
    long bytes() {
        return bytes;
    }

    /// The history up to now, to be read on this thread before the next change.
    View now() {
        return now;
    }

    /// The history up to now, to be read by any thread. Costs little.
    View freeze() {
        if (frozen == null) {
            frozen = new View(List.copyOf(chunks));
            generation++;
        }
        return frozen;
    }

    /// Forgets everything.
    void clear() {
        frozen = null;
        chunks.clear();
        bytes = 0;
        compactedRevision = 0;
        unswept = Integer.MAX_VALUE;
    }

    /// The chunk at `index`, to be changed.
    private HistoryChunk own(int index) {
        var chunk = chunks.get(index);
        if (chunk.generation() != generation) {
            var copy = chunk.copy(generation);
            chunks.set(index, copy);
            return copy;
        }
        return chunk;
    }

    /// Looks at old pairs one by one.
    @FunctionalInterface
    interface EndVisitor {
        /// Returns true to be shown the next one.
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

        /// Of each key in a range the first pair to end after `revision`. No other one can have
        /// been there at that time; this one was, if it is as old.
        Cursor at(long revision, KeyRange keys) {
            return new Cursor(revision, keys);
        }

        /// Shows the pairs of a key that ended after `revision`, the latest first.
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

        /// At least as many pairs as a [Cursor] finds in a range. Costs little.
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

        /// The chunk that a pair of `key` that ended at `end` is in, or belongs into.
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

        /// Goes through pairs in the order of their keys.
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

            /// The next pair, or null at the end.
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

            /// Leaves out all further pairs of a key.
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
