package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// One member's limits, beyond which it has no space for puts.
///
/// @param bytes the limit on `StoreSpace.sizeBytes`; 0 for none
/// @param indexBytes the limit on `StoreSpace.indexBytes`; 0 for none
/// @param isDiskFull whether the member's disk is nearly full, whatever the store's size
/// @param isAbsent whether the leader cannot replicate to it, so that its disk is of no use
public record Quota(long bytes, long indexBytes, boolean isDiskFull, boolean isAbsent) {
    /// No limits.
    public static final Quota NONE = new Quota(0, 0);

    /// Stands in for a voter that has not replicated its quota yet, and is never reached.
    public static final Quota UNKNOWN = new Quota(Long.MAX_VALUE, Long.MAX_VALUE);

    public Quota(long bytes, long indexBytes) {
        this(bytes, indexBytes, false);
    }

    public Quota(long bytes, long indexBytes, boolean isDiskFull) {
        this(bytes, indexBytes, isDiskFull, false);
    }

    /// The same limits, of a member that is absent.
    public Quota absent() {
        return new Quota(bytes, indexBytes, isDiskFull, true);
    }

    /// The limit that a store of this size has reached, or null.
    public @Nullable Problem problem(long usedBytes, long usedIndexBytes) {
        if (bytes > 0 && usedBytes >= bytes) {
            return Problem.STORE_FULL;
        }
        if (indexBytes > 0 && usedIndexBytes >= indexBytes) {
            return Problem.INDEX_FULL;
        }
        return isDiskFull ? Problem.DISK_FULL : null;
    }
}
