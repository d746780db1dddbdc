package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

import java.util.Arrays;

/// A part of the [History]: the old pairs of neighbouring keys.
///
/// Each place has some versions of one key, the oldest first, of which each was overwritten by the
/// next. A key with many versions, or several lives, has several places. So most pairs are appended
/// to a place, and move nothing.
final class HistoryChunk {
    private static final int PLACES_MAX = 128;
    private static final int VERSIONS_MAX = 32;

    private final long generation;

    private KeyValue[][] versions = new KeyValue[8][];
    private int[] counts = new int[8];

    /// The key and the newest end of each place, so that a search reads no version.
    private byte[][] keys = new byte[8][];

    private long[] ends = new long[8];
    private int size;

    /// Of the first version, so that a search for a chunk reads none of its arrays.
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

    /// The same pairs in a chunk that may be changed in another generation. The two share only
    /// arrays that are full, so this one keeps no later pairs in memory.
    HistoryChunk copy(long generation) {
        var copy = new HistoryChunk(generation);
        copy.versions = versions.clone();
        for (var place = 0; place < size; place++) {
            if (counts[place] < versions[place].length) {
                copy.versions[place] = versions[place].clone();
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

    /// The number of places.
    int size() {
        return size;
    }

    boolean isFull() {
        return size == PLACES_MAX;
    }

    boolean hasRoomFor(HistoryChunk next) {
        return size + next.size <= PLACES_MAX / 2;
    }

    /// No pair in here ended before.
    long oldestEnd() {
        return oldestEnd;
    }

    /// No pair in here ended later.
    long newestEnd() {
        return newestEnd;
    }

    long newestEnd(int place) {
        return ends[place];
    }

    Bytes key(int place) {
        return Bytes.owning(keys[place]);
    }

    boolean hasKey(int place, Bytes key) {
        return Arrays.equals(keys[place], key.array());
    }

    /// Are all its pairs after one of `key` that ended at `end`?
    boolean isAfter(Bytes key, long end) {
        var order = Arrays.compareUnsigned(firstKey, key.array());
        return order == 0 ? firstEnd > end : order > 0;
    }

    /// The first place with a pair that is not before one of `key` that ended at `end`.
    int place(Bytes key, long end) {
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

    /// The first pair of a place to end after `revision`. There must be one.
    KeyValue firstAfter(int place, long revision) {
        return versions[place][countUntil(place, revision)];
    }

    /// The revision that overwrote or deleted a version.
    private long end(int place, int version) {
        return version + 1 < counts[place]
                ? versions[place][version + 1].modRevision()
                : ends[place];
    }

    /// How many versions of a place did not end after `revision`.
    private int countUntil(int place, long revision) {
        var low = 0;
        var high = counts[place];
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (end(place, middle) <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Shows the pairs of a place that ended after `revision`, the latest first. Returns whether
    /// earlier ones are wanted, too.
    boolean scanBack(int place, long revision, History.EndVisitor visitor) {
        for (var i = counts[place] - 1; i >= 0; i--) {
            var end = end(place, i);
            if (end <= revision || !visitor.visit(versions[place][i], end)) {
                return false;
            }
        }
        return true;
    }

    /// Adds a pair that was there until `end`, the revision of the latest change.
    void add(KeyValue pair, long end) {
        var last = place(pair.key(), Long.MAX_VALUE) - 1;
        if (last < 0
                || counts[last] == VERSIONS_MAX
                || ends[last] != pair.modRevision()
                || !hasKey(last, pair.key())) {
            insert(last + 1, new KeyValue[] {pair}, 1, end);
            return;
        }
        if (counts[last] == versions[last].length) {
            versions[last] =
                    Arrays.copyOf(versions[last], Math.min(4 * counts[last], VERSIONS_MAX));
        }
        versions[last][counts[last]++] = pair;
        ends[last] = end;
        newestEnd = end;
    }

    /// Makes a new place for the first `count` of some versions, of which the last ended at `end`.
    private void insert(int place, KeyValue[] some, int count, long end) {
        if (size == keys.length) {
            versions = Arrays.copyOf(versions, 2 * size);
            counts = Arrays.copyOf(counts, 2 * size);
            keys = Arrays.copyOf(keys, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
        }
        System.arraycopy(versions, place, versions, place + 1, size - place);
        System.arraycopy(counts, place, counts, place + 1, size - place);
        System.arraycopy(keys, place, keys, place + 1, size - place);
        System.arraycopy(ends, place, ends, place + 1, size - place);
        size++;
        versions[place] = some;
        counts[place] = count;
        keys[place] = some[0].key().array();
        ends[place] = end;
        if (place == 0) {
            firstKey = keys[0];
            firstEnd = end(0, 0);
        }
        oldestEnd = Math.min(oldestEnd, end(place, 0));
        newestEnd = Math.max(newestEnd, end);
    }

    /// Leaves the first half here, and returns the second.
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

    /// Appends all pairs that ended after `revision` to `target`, and returns the bytes of the
    /// others.
    long copyTo(HistoryChunk target, long revision) {
        var left = 0L;
        for (var place = 0; place < size; place++) {
            var all = versions[place];
            var gone = countUntil(place, revision);
            for (var i = 0; i < gone; i++) {
                left += all[i].heapBytes();
            }
            if (gone < counts[place]) {
                var kept = Arrays.copyOfRange(all, gone, counts[place]);
                target.insert(target.size, kept, kept.length, ends[place]);
            }
        }
        return left;
    }
}
