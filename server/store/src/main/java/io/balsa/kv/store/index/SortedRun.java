package io.balsa.kv.store.index;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A sorted run of adjacent key-values.
final class SortedRun {
    private static final int KEYS_MAX = 512;

    /// The keys of `keyValues`, for faster searches.
    private final byte[][] keys = new byte[KEYS_MAX][];

    /// Of each key, the four bytes after the prefix that all share. A search compares these first,
    /// because each key that it visits is a miss in the CPU's cache.
    private final int[] heads = new int[KEYS_MAX];

    private int prefixLength;
    private final @Nullable KeyValue[] keyValues = new KeyValue[KEYS_MAX];
    private final long generation;
    private int size;
    private long bytes;
    private long digest;

    /// An upper bound on the mod revisions in this run.
    private long newestRevision;

    /// Where the last search ended. Only a hint, since other threads may search concurrently.
    private int latest;

    /// @param generation the store's generation in which the run may be changed
    SortedRun(long generation) {
        this.generation = generation;
    }

    long generation() {
        return generation;
    }

    /// A copy that is writable in another generation.
    SortedRun copy(long generation) {
        var copy = new SortedRun(generation);
        copy.addAll(this);
        System.arraycopy(heads, 0, copy.heads, 0, size);
        copy.prefixLength = prefixLength;
        copy.latest = latest;
        return copy;
    }

    int size() {
        return size;
    }

    /// Bytes of all keys and values.
    long bytes() {
        return bytes;
    }

    /// The sum of the hashes of its key-values.
    long digest() {
        return digest;
    }

    /// The bytes of all keys and values before a slot.
    long bytesBefore(int slot) {
        var sum = 0L;
        for (var i = 0; i < slot; i++) {
            sum += at(i).bytes();
        }
        return sum;
    }

    /// The number of keys between two slots last modified at or before `revision`.
    int countUntil(long revision, int from, int to) {
        if (newestRevision <= revision) {
            return to - from;
        }
        var count = 0;
        for (var i = from; i < to; i++) {
            count += at(i).modRevision() <= revision ? 1 : 0;
        }
        return count;
    }

    long newestRevision() {
        return newestRevision;
    }

    boolean isFull() {
        return size == KEYS_MAX;
    }

    KeyValue at(int slot) {
        return requireNonNull(keyValues[slot]);
    }

    /// Whether all its keys sort after this one.
    boolean isAfter(Bytes key) {
        return compare(0, key) > 0;
    }

    /// Whether all its keys sort before this one.
    boolean isBefore(Bytes key) {
        return compare(size - 1, key) < 0;
    }

    @Nullable KeyValue get(Bytes key) {
        var slot = slot(key);
        return has(key, slot) ? at(slot) : null;
    }

    /// Inserts a key-value in order. Returns the one it replaced, if any.
    @Nullable KeyValue put(KeyValue keyValue) {
        var slot = slot(keyValue.key());
        var overwritten = has(keyValue.key(), slot) ? at(slot) : null;
        if (overwritten == null) {
            insert(slot, keyValue.key().array());
        } else {
            bytes -= overwritten.bytes();
            digest -= StateHash.of(overwritten);
        }
        keyValues[slot] = keyValue;
        newestRevision = Math.max(newestRevision, keyValue.modRevision());
        bytes += keyValue.bytes();
        digest += StateHash.of(keyValue);
        return overwritten;
    }

    private void insert(int slot, byte[] key) {
        System.arraycopy(keys, slot, keys, slot + 1, size - slot);
        System.arraycopy(heads, slot, heads, slot + 1, size - slot);
        System.arraycopy(keyValues, slot, keyValues, slot + 1, size - slot);
        keys[slot] = key;
        heads[slot] = head(key);
        size++;
        if ((slot == 0 || slot == size - 1) && sharedLength() != prefixLength) {
            computeHeads();
        }
    }

    private int sharedLength() {
        var length = Arrays.mismatch(keys[0], keys[size - 1]);
        return length < 0 ? keys[0].length : length;
    }

    private void computeHeads() {
        prefixLength = sharedLength();
        for (var slot = 0; slot < size; slot++) {
            heads[slot] = head(keys[slot]);
        }
    }

    /// A key that ends earlier is padded with zeros, so a smaller head means a smaller key.
    private int head(byte[] key) {
        var head = 0;
        for (var at = prefixLength; at < prefixLength + Integer.BYTES; at++) {
            head = head << Byte.SIZE | (at < key.length ? Byte.toUnsignedInt(key[at]) : 0);
        }
        return head;
    }

    /// Removes the key-values between two slots.
    void remove(int from, int to) {
        for (var i = from; i < to; i++) {
            bytes -= at(i).bytes();
            digest -= StateHash.of(at(i));
        }
        System.arraycopy(keys, to, keys, from, size - to);
        System.arraycopy(heads, to, heads, from, size - to);
        System.arraycopy(keyValues, to, keyValues, from, size - to);
        cut(size - (to - from));
    }

    /// Truncates the run to `rest` slots.
    private void cut(int rest) {
        Arrays.fill(keys, rest, size, null);
        Arrays.fill(keyValues, rest, size, null);
        size = rest;
    }

    /// Keeps the first `left` key-values and returns the rest.
    SortedRun split(int left) {
        var rest = new SortedRun(generation);
        rest.size = size - left;
        rest.newestRevision = newestRevision;
        System.arraycopy(keys, left, rest.keys, 0, rest.size);
        System.arraycopy(keyValues, left, rest.keyValues, 0, rest.size);
        rest.bytes = rest.bytesBefore(rest.size);
        bytes -= rest.bytes;
        for (var i = 0; i < rest.size; i++) {
            rest.digest += StateHash.of(rest.at(i));
        }
        digest -= rest.digest;
        cut(left);
        computeHeads();
        rest.computeHeads();
        return rest;
    }

    /// Whether both runs together would fill at most half a run.
    boolean hasCapacityFor(SortedRun next) {
        return size + next.size <= KEYS_MAX / 2;
    }

    /// Appends the key-values of the next run.
    void append(SortedRun next) {
        addAll(next);
        computeHeads();
    }

    private void addAll(SortedRun next) {
        System.arraycopy(next.keys, 0, keys, size, next.size);
        System.arraycopy(next.keyValues, 0, keyValues, size, next.size);
        size += next.size;
        newestRevision = Math.max(newestRevision, next.newestRevision);
        bytes += next.bytes;
        digest += next.digest;
    }

    /// The slot of the first key at or after `key`, or the size if there is none.
    int slot(Bytes key) {
        var order = size == 0 ? 0 : compareWithPrefix(key.array());
        if (order != 0) {
            return order < 0 ? 0 : size;
        }
        var head = head(key.array());
        // Start at the hint: a write follows the read of its key, and snapshots insert in order.
        var hint = Math.min(latest, size);
        var isLater = hint < size && isBefore(hint, head, key);
        var low = isLater ? hint + 1 : 0;
        var high = isLater ? size : hint;
        var middle = isLater ? low : high - 1;
        while (low < high) {
            if (isBefore(middle, head, key)) {
                low = middle + 1;
            } else {
                high = middle;
            }
            middle = (low + high) >>> 1;
        }
        latest = low;
        return low;
    }

    private int compareWithPrefix(byte[] key) {
        var length = Math.min(key.length, prefixLength);
        return Arrays.compareUnsigned(key, 0, length, keys[0], 0, prefixLength);
    }

    private boolean isBefore(int slot, int head, Bytes key) {
        return heads[slot] == head
                ? compare(slot, key) < 0
                : Integer.compareUnsigned(heads[slot], head) < 0;
    }

    private boolean has(Bytes key, int slot) {
        return slot < size && Arrays.equals(keys[slot], key.array());
    }

    private int compare(int slot, Bytes key) {
        return Arrays.compareUnsigned(keys[slot], key.array());
    }
}
