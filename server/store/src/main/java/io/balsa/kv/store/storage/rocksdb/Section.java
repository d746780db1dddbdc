package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

/// How much is in a section of the pairs. It ends where the next one begins.
///
/// @param first no key of the section is before this one
/// @param newest no pair of the section is newer than this revision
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
