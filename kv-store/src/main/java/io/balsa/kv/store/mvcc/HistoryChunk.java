package io.balsa.kv.store.mvcc;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.KeyChange;
import io.balsa.kv.store.KeyValue;

import java.util.Arrays;

/// A part of the [History]: the old pairs of neighbouring keys.
///
/// Each place has some versions of one key, the oldest first; a key with many has several places.
/// So most changes are appended to a place, and move nothing. A version is kept as the change that
/// ended it, which the log of changes has anyway. Its end is the revision of that change.
final class HistoryChunk {
    private static final int PLACES_MAX = 128;
    private static final int VERSIONS_MAX = 32;

    private final long generation;

    /// A copy of this chunk shares the arrays of the places. It only appends to them, which this
    /// one does not see, because it has its own `counts`.
    private KeyChange[][] versions = new KeyChange[8][];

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

    /// The pair that a change has ended.
    static KeyValue pair(KeyChange change) {
        return requireNonNull(change.previous());
    }

    private static long end(KeyChange change) {
        return change.pair().modRevision();
    }

    long generation() {
        return generation;
    }

    /// The same pairs in a chunk that may be changed in another generation. This one must not
    /// change any more.
    HistoryChunk copy(long generation) {
        var copy = new HistoryChunk(generation);
        copy.versions = versions.clone();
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
        return pair(versions[place][countUntil(place, revision)]);
    }

    /// How many versions of a place did not end after `revision`.
    private int countUntil(int place, long revision) {
        var low = 0;
        var high = counts[place];
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (end(versions[place][middle]) <= revision) {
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
            var change = versions[place][i];
            if (end(change) <= revision || !visitor.visit(pair(change), end(change))) {
                return false;
            }
        }
        return true;
    }

    /// Adds what the latest change has ended.
    void add(KeyChange change) {
        var last = place(change.key(), Long.MAX_VALUE) - 1;
        if (last < 0 || counts[last] == VERSIONS_MAX || !hasKey(last, change.key())) {
            insert(last + 1, new KeyChange[] {change}, 1);
            return;
        }
        if (counts[last] == versions[last].length) {
            versions[last] =
                    Arrays.copyOf(versions[last], Math.min(4 * counts[last], VERSIONS_MAX));
        }
        versions[last][counts[last]++] = change;
        newestEnd = end(change);
        ends[last] = newestEnd;
    }

    /// Makes a new place for the first `count` of some versions.
    private void insert(int place, KeyChange[] some, int count) {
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
        keys[place] = pair(some[0]).key().array();
        ends[place] = end(some[count - 1]);
        if (place == 0) {
            firstKey = keys[0];
            firstEnd = end(some[0]);
        }
        oldestEnd = Math.min(oldestEnd, end(some[0]));
        newestEnd = Math.max(newestEnd, ends[place]);
    }

    /// Leaves the first half here, and returns the second.
    HistoryChunk split() {
        var rest = new HistoryChunk(generation);
        var half = size / 2;
        for (var i = half; i < size; i++) {
            rest.insert(rest.size, versions[i], counts[i]);
        }
        Arrays.fill(versions, half, size, null);
        Arrays.fill(keys, half, size, null);
        size = half;
        return rest;
    }

    /// Appends all pairs that ended after `revision` to `target`, and returns the bytes of the
    /// others. This chunk must not change any more.
    long copyTo(HistoryChunk target, long revision) {
        var left = 0L;
        for (var place = 0; place < size; place++) {
            var all = versions[place];
            var gone = countUntil(place, revision);
            for (var i = 0; i < gone; i++) {
                left += pair(all[i]).heapBytes();
            }
            if (gone < counts[place]) {
                var kept = gone == 0 ? all : Arrays.copyOfRange(all, gone, counts[place]);
                target.insert(target.size, kept, counts[place] - gone);
            }
        }
        return left;
    }
}
