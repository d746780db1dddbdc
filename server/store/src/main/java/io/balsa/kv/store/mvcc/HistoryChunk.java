package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import java.util.Arrays;

/// A chunk of the [History]: the superseded versions of adjacent keys.
///
/// Each slot holds consecutive versions of one key, oldest first. A key with many versions, or that
/// was deleted and recreated, has several slots. Most versions are therefore appended to a slot
/// without shifting anything.
final class HistoryChunk {
    private static final int SLOTS_MAX = 128;
    private static final int VERSIONS_MAX = 32;

    private final long generation;

    private KeyValue[][] versions = new KeyValue[8][];
    private int[] counts = new int[8];

    /// The key and newest end of each slot, so that a search dereferences no version.
    private byte[][] keys = new byte[8][];

    private long[] ends = new long[8];
    private int size;

    /// Of the first version, so that a search across chunks touches none of their arrays.
    private byte[] firstKey = {};

    private long firstEnd;
    private long oldestEnd = Long.MAX_VALUE;
    private long newestEnd;

    /// @param generation the history's generation in which the chunk may be changed
    HistoryChunk(long generation) {
        this.generation = generation;
    }

    long generation() {
        return generation;
    }

    /// A copy that is writable in another generation. Only full arrays are shared, so this chunk
    /// never pins later versions in memory.
    HistoryChunk copy(long generation) {
        var copy = new HistoryChunk(generation);
        copy.versions = versions.clone();
        for (var slot = 0; slot < size; slot++) {
            if (counts[slot] < versions[slot].length) {
                copy.versions[slot] = versions[slot].clone();
            }
        }
        copy.counts = counts.clone();
        copy.keys = keys.clone();
        copy.ends = ends.clone();
        copy.size = size;
        copy.firstKey = firstKey;
        copy.firstEnd = firstEnd;
        copy.oldestEnd = oldestEnd;
        copy.newestEnd = newestEnd;
        return copy;
    }

    /// The number of slots.
    int size() {
        return size;
    }

    boolean isFull() {
        return size == SLOTS_MAX;
    }

    boolean hasCapacityFor(HistoryChunk next) {
        return size + next.size <= SLOTS_MAX / 2;
    }

    /// A lower bound on the ends of all versions.
    long oldestEnd() {
        return oldestEnd;
    }

    /// An upper bound on the ends of all versions.
    long newestEnd() {
        return newestEnd;
    }

    long newestEnd(int slot) {
        return ends[slot];
    }

    Bytes key(int slot) {
        return Bytes.owning(keys[slot]);
    }

    boolean hasKey(int slot, Bytes key) {
        return Arrays.equals(keys[slot], key.array());
    }

    /// Whether all its versions sort after the version of `key` that ended at `end`.
    boolean isAfter(Bytes key, long end) {
        var order = Arrays.compareUnsigned(firstKey, key.array());
        return order == 0 ? firstEnd > end : order > 0;
    }

    /// The first slot with a version that sorts at or after the version of `key` that ended at
    /// `end`.
    int slot(Bytes key, long end) {
        var low = 0;
        var high = size;
        while (low < high) {
            var middle = (low + high) >>> 1;
            var order = Arrays.compareUnsigned(keys[middle], key.array());
            if (order < 0 || (order == 0 && ends[middle] < end)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The first version in a slot that ends after `revision`. It must exist.
    KeyValue firstAfter(int slot, long revision) {
        return versions[slot][countUntil(slot, revision)];
    }

    /// The revision that overwrote or deleted a version.
    private long end(int slot, int version) {
        return version + 1 < counts[slot] ? versions[slot][version + 1].modRevision() : ends[slot];
    }

    /// The number of versions in a slot that ended at or before `revision`.
    private int countUntil(int slot, long revision) {
        var low = 0;
        var high = counts[slot];
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (end(slot, middle) <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Visits the versions in a slot that ended after `revision`, newest first. Returns whether to
    /// continue with older ones.
    boolean scanBack(int slot, long revision, History.EndVisitor visitor) {
        for (var i = counts[slot] - 1; i >= 0; i--) {
            var end = end(slot, i);
            if (end <= revision || !visitor.visit(versions[slot][i], end)) {
                return false;
            }
        }
        return true;
    }

    /// Adds a version superseded at `end`, which is the latest revision.
    void add(KeyValue keyValue, long end) {
        var last = slot(keyValue.key(), Long.MAX_VALUE) - 1;
        if (last < 0
                || counts[last] == VERSIONS_MAX
                || ends[last] != keyValue.modRevision()
                || !hasKey(last, keyValue.key())) {
            insert(last + 1, new KeyValue[] {keyValue}, 1, end);
            return;
        }
        if (counts[last] == versions[last].length) {
            versions[last] =
                    Arrays.copyOf(versions[last], Math.min(4 * counts[last], VERSIONS_MAX));
        }
        versions[last][counts[last]++] = keyValue;
        ends[last] = end;
        newestEnd = end;
    }

    /// Inserts a slot for the first `count` of the given versions, the last of which ended at
    /// `end`.
    private void insert(int slot, KeyValue[] some, int count, long end) {
        if (size == keys.length) {
            versions = Arrays.copyOf(versions, 2 * size);
            counts = Arrays.copyOf(counts, 2 * size);
            keys = Arrays.copyOf(keys, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
        }
        System.arraycopy(versions, slot, versions, slot + 1, size - slot);
        System.arraycopy(counts, slot, counts, slot + 1, size - slot);
        System.arraycopy(keys, slot, keys, slot + 1, size - slot);
        System.arraycopy(ends, slot, ends, slot + 1, size - slot);
        size++;
        versions[slot] = some;
        counts[slot] = count;
        keys[slot] = some[0].key().array();
        ends[slot] = end;
        if (slot == 0) {
            firstKey = keys[0];
            firstEnd = end(0, 0);
        }
        oldestEnd = Math.min(oldestEnd, end(slot, 0));
        newestEnd = Math.max(newestEnd, end);
    }

    /// Keeps the first half and returns the second.
    HistoryChunk split() {
        var rest = new HistoryChunk(generation);
        var half = size / 2;
        for (var i = half; i < size; i++) {
            rest.insert(rest.size, versions[i], counts[i], ends[i]);
        }
        Arrays.fill(versions, half, size, null);
        Arrays.fill(keys, half, size, null);
        size = half;
        return rest;
    }

    /// Appends the versions that ended after `revision` to `target`, and returns the heap size of
    /// the rest.
    long copyTo(HistoryChunk target, long revision) {
        var left = 0L;
        for (var slot = 0; slot < size; slot++) {
            var all = versions[slot];
            var gone = countUntil(slot, revision);
            for (var i = 0; i < gone; i++) {
                left += all[i].heapBytes();
            }
            if (gone < counts[slot]) {
                var kept = Arrays.copyOfRange(all, gone, counts[slot]);
                target.insert(target.size, kept, kept.length, ends[slot]);
            }
        }
        return left;
    }
}
