package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;

/// How much is in a section of the pairs. It ends where the next one begins.
///
/// @param first no key of the section is before this one
/// @param newest no pair of the section is newer than this revision
record Section(Bytes first, long size, long bytes, long newest) {
    private static final int PAIRS_MAX = 256;

    static Section beginningAt(Bytes first) {
        return new Section(first, 0, 0, 0);
    }

    boolean isFull() {
        return size == PAIRS_MAX;
    }

    boolean isHalfFull() {
        return size >= PAIRS_MAX / 2;
    }

    boolean hasRoomFor(Section next) {
        return size + next.size <= PAIRS_MAX / 2;
    }

    Section with(KeyValue pair) {
        return new Section(
                first, size + 1, bytes + pair.bytes(), Math.max(newest, pair.modRevision()));
    }

    Section without(KeyValue pair) {
        return new Section(first, size - 1, bytes - pair.bytes(), newest);
    }

    Section joinedWith(Section next) {
        return new Section(
                first, size + next.size, bytes + next.bytes, Math.max(newest, next.newest));
    }
}
