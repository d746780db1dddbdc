package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

/// The size of a section of the key space. A section ends where the next one starts.
///
/// @param first a lower bound on its keys
/// @param newest an upper bound on its mod revisions
record Section(Bytes first, long size, long bytes, long newest) {
    private static final int KEYS_MAX = 256;

    static Section beginningAt(Bytes first) {
        return new Section(first, 0, 0, 0);
    }

    boolean isFull() {
        return size == KEYS_MAX;
    }

    boolean isHalfFull() {
        return size >= KEYS_MAX / 2;
    }

    boolean hasCapacityFor(Section next) {
        return size + next.size <= KEYS_MAX / 2;
    }

    Section with(KeyValue keyValue) {
        return new Section(
                first,
                size + 1,
                bytes + keyValue.bytes(),
                Math.max(newest, keyValue.modRevision()));
    }

    Section without(KeyValue keyValue) {
        return new Section(first, size - 1, bytes - keyValue.bytes(), newest);
    }

    Section joinedWith(Section next) {
        return new Section(
                first, size + next.size, bytes + next.bytes, Math.max(newest, next.newest));
    }
}
