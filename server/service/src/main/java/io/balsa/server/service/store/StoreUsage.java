package io.balsa.server.service.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreSpace.KeyStats;

/// The figures of the store that only the apply thread can read.
///
/// @param compactedRevision -1 before the first compaction
public record StoreUsage(
        KeyStats keys, long historyBytes, long indexBytes, long revision, long compactedRevision) {
    public static final StoreUsage EMPTY = new StoreUsage(new KeyStats(0, 0, 0), 0, 0, 0, -1);

    public static StoreUsage of(KvStore store) {
        return new StoreUsage(
                store.space().keyStats(),
                store.space().historyBytes(),
                store.space().indexBytes(),
                store.revision(),
                store.compactedRevision());
    }

    /// The size to which the quota applies.
    public long sizeBytes() {
        return keys.sizeBytes() + historyBytes;
    }
}
