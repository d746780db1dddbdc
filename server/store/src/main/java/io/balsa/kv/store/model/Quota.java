package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// One member's limits, beyond which the store rejects puts.
///
/// @param bytes the limit on `StoreSpace.sizeBytes`; 0 for none
/// @param indexBytes the limit on `StoreSpace.indexBytes`; 0 for none
/// @param isDiskFull whether the member's disk is nearly full, whatever the store's size
public record Quota(long bytes, long indexBytes, boolean isDiskFull) {
    /// No limits.
    public static final Quota NONE = new Quota(0, 0);

    public Quota(long bytes, long indexBytes) {
        this(bytes, indexBytes, false);
    }

    /// The quota that is reached as soon as either of the two is.
    public Quota min(Quota other) {
        return new Quota(
                lower(bytes, other.bytes),
                lower(indexBytes, other.indexBytes),
                isDiskFull || other.isDiskFull);
    }

    private static long lower(long limit, long other) {
        return limit > 0 && other > 0 ? Math.min(limit, other) : Math.max(limit, other);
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
