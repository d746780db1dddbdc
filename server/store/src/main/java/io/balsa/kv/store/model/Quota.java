package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// The limits beyond which a store rejects puts. They are replicated, so all members agree.
///
/// @param bytes the limit on `StoreSpace.sizeBytes`; 0 for none
/// @param indexBytes the limit on `StoreSpace.indexBytes`; 0 for none
/// @param isDiskFull whether the leader's disk is nearly full, whatever the store's size
public record Quota(long bytes, long indexBytes, boolean isDiskFull) {
    /// The quota of a new store.
    public static final Quota NONE = new Quota(0, 0);

    /// More than clients can write while a leader notices a change and replicates its quota.
    private static final long NEAR_BYTES = 64L << 20;

    public Quota(long bytes, long indexBytes) {
        this(bytes, indexBytes, false);
    }

    public Quota withDiskFull(boolean isFull) {
        return new Quota(bytes, indexBytes, isFull);
    }

    /// Whether a store of this size could reach a limit within moments.
    public boolean isNear(long usedBytes, long usedIndexBytes) {
        return problem(usedBytes + NEAR_BYTES, usedIndexBytes + NEAR_BYTES) != null;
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
