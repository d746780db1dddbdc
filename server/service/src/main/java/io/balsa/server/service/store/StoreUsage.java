package io.balsa.server.service.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreSpace.KeyStats;

/// The figures of the store that only the apply thread can read.
record StoreUsage(
        KeyStats keys, long historyBytes, long indexBytes, long revision, long compactedRevision) {
    static final StoreUsage EMPTY = new StoreUsage(new KeyStats(0, 0, 0), 0, 0, 0, 0);

    static StoreUsage of(KvStore store) {
        return new StoreUsage(
                store.space().keyStats(),
                store.space().historyBytes(),
                store.space().indexBytes(),
                store.revision(),
                Math.max(0, store.compactedRevision()));
    }

    /// The size to which the quota applies.
    long sizeBytes() {
        return keys.sizeBytes() + historyBytes;
    }
}
