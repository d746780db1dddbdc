package io.balsa.raft.node.snapshot;

/// A token bucket that limits bytes per second.
final class RateLimiter {
    private static final double SECOND = 1e9;

    private final double bytesPerNano;
    private final double capacity;
    private double tokens;
    private long countedAt;
    private boolean hasBegun;

    RateLimiter(long bytesPerSecond, long capacity) {
        this.bytesPerNano = bytesPerSecond / SECOND;
        this.capacity = capacity;
        tokens = capacity;
    }

    /// Whether something can be sent now. Its size is deducted afterwards, and may overdraw the
    /// bucket.
    boolean isFree(long now) {
        if (hasBegun) {
            tokens = Math.min(capacity, tokens + (now - countedAt) * bytesPerNano);
        }
        hasBegun = true;
        countedAt = now;
        return tokens > 0;
    }

    void take(long bytes) {
        tokens -= bytes;
    }

    /// When something can be sent.
    long freeAt(long now) {
        return isFree(now) ? now : now + (long) Math.ceil(-tokens / bytesPerNano) + 1;
    }
}
