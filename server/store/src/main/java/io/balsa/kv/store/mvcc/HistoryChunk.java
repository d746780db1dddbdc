package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.VersionFormat;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// A chunk of the [History]: superseded versions, ordered by key and then by end.
///
/// A version is not an object, but about fifteen bytes in [VersionFormat], preceded by its end. Its
/// key's array is shared with the index, and listed once per chunk. So another version of a key
/// changes no reference, which the garbage collector would have to trace.
final class HistoryChunk {
    static final int VERSIONS_MAX = 128;

    /// The arrays grow by little, because most chunks stop growing long before they are full.
    private static final int VERSIONS_STEP = 16;

    private static final int VERSION_BYTES_MAX =
            VersionFormat.NUMBER_BYTES_MAX + VersionFormat.BYTES_MAX;

    private final long generation;

    /// The distinct keys, in order.
    private byte[][] keys = {};

    private int keyCount;

    /// Where each version's key is in `keys`.
    private byte[] keyIndexes = {};

    /// Where each version is in `data`, which is in order of insertion.
    private char[] offsets = {};

    private byte[] data = {};
    private int dataSize;
    private int size;

    private long oldestEnd = Long.MAX_VALUE;
    private long newestEnd;

    /// @param generation the history's generation in which the chunk may be changed
    HistoryChunk(long generation) {
        this.generation = generation;
    }

    long generation() {
        return generation;
    }

    /// A copy that is writable in another generation.
    HistoryChunk copy(long generation) {
        var copy = new HistoryChunk(generation);
        copy.keys = keys.clone();
        copy.keyCount = keyCount;
        copy.keyIndexes = keyIndexes.clone();
        copy.offsets = offsets.clone();
        copy.data = data.clone();
        copy.dataSize = dataSize;
        copy.size = size;
        copy.oldestEnd = oldestEnd;
        copy.newestEnd = newestEnd;
        return copy;
    }

    int size() {
        return size;
    }

    boolean isFull() {
        return size == VERSIONS_MAX;
    }

    boolean hasCapacityFor(HistoryChunk next) {
        return size + next.size <= VERSIONS_MAX / 2;
    }

    long oldestEnd() {
        return oldestEnd;
    }

    long newestEnd() {
        return newestEnd;
    }

    Bytes key(int slot) {
        return Bytes.owning(keyArray(slot));
    }

    byte[] keyArray(int slot) {
        return keys[keyIndexes[slot]];
    }

    boolean hasKey(int slot, Bytes key) {
        return Arrays.equals(keyArray(slot), key.array());
    }

    /// The revision that overwrote or deleted a version.
    long end(int slot) {
        return VersionFormat.readNumber(bytesAt(slot));
    }

    KeyValue keyValue(int slot, ValueSource values) {
        var bytes = bytesAt(slot);
        return VersionFormat.get(bytes, key(slot), VersionFormat.readNumber(bytes), values, 0);
    }

    private ByteBuffer bytesAt(int slot) {
        return ByteBuffer.wrap(data).position(offsets[slot]);
    }

    /// Compares a version with the version of `key` that ended at `end`.
    int compare(int slot, Bytes key, long end) {
        var order = Arrays.compareUnsigned(keyArray(slot), key.array());
        if (order != 0) {
            return order;
        }
        return newestEnd < end ? -1 : Long.compare(end(slot), end);
    }

    /// The first slot that sorts at or after the version of `key` that ended at `end`.
    int slot(Bytes key, long end) {
        var low = 0;
        var high = size;
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (compare(middle, key, end) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void insert(int slot, KeyValue keyValue, long end) {
        var bytes = makeRoom(slot, keyValue.key().array(), end, VERSION_BYTES_MAX);
        VersionFormat.putNumber(bytes, end);
        VersionFormat.put(bytes, keyValue, end);
        dataSize = bytes.position();
    }

    /// Inserts a slot, and returns where its bytes go.
    private ByteBuffer makeRoom(int slot, byte[] key, long end, int bytesMax) {
        if (size == offsets.length) {
            keyIndexes = Arrays.copyOf(keyIndexes, size + VERSIONS_STEP);
            offsets = Arrays.copyOf(offsets, size + VERSIONS_STEP);
        }
        if (data.length - dataSize < bytesMax) {
            data = Arrays.copyOf(data, dataSize + 3 * VERSION_BYTES_MAX);
        }
        var keyIndex = addKey(slot, key);
        System.arraycopy(keyIndexes, slot, keyIndexes, slot + 1, size - slot);
        System.arraycopy(offsets, slot, offsets, slot + 1, size - slot);
        keyIndexes[slot] = (byte) keyIndex;
        offsets[slot] = (char) dataSize;
        size++;
        oldestEnd = Math.min(oldestEnd, end);
        newestEnd = Math.max(newestEnd, end);
        return ByteBuffer.wrap(data).position(dataSize);
    }

    /// Returns the index of the key of a new slot, which follows the other versions of its key.
    @SuppressWarnings("ReferenceEquality")
    private int addKey(int slot, byte[] key) {
        var index = slot == 0 ? 0 : keyIndexes[slot - 1] + 1;
        if (index > 0 && Arrays.equals(keys[index - 1], key)) {
            if (keys[index - 1] != key) {
                keys[index - 1] = key; // It was created again, and only this array stays charged.
            }
            return index - 1;
        }
        if (keyCount == keys.length) {
            keys = Arrays.copyOf(keys, keyCount + Math.min(keyCount + 1, VERSIONS_STEP));
        }
        System.arraycopy(keys, index, keys, index + 1, keyCount++ - index);
        keys[index] = key;
        for (var later = slot; later < size; later++) {
            keyIndexes[later]++;
        }
        return index;
    }

    /// Appends the versions between two slots of `other` that ended after `revision`.
    HistoryChunk addAll(HistoryChunk other, int from, int to, long revision) {
        var source = ByteBuffer.wrap(other.data);
        for (var slot = from; slot < to; slot++) {
            int start = other.offsets[slot];
            var end = VersionFormat.readNumber(source.position(start));
            if (end > revision) {
                VersionFormat.skip(source);
                var length = source.position() - start;
                makeRoom(size, other.keyArray(slot), end, length).put(other.data, start, length);
                dataSize += length;
            }
        }
        return this;
    }
}
