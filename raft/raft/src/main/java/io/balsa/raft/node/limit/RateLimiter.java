package io.balsa.raft.node.limit;

/// A token bucket that limits bytes per second. Thread-safe.
public final class RateLimiter {
    private static final double SECOND = 1e9;

    private final double bytesPerNano;
    private final double capacity;
    private double tokens;
    private long countedAt;
    private boolean hasBegun;

    public RateLimiter(long bytesPerSecond, long capacity) {
        this.bytesPerNano = bytesPerSecond / SECOND;
        this.capacity = capacity;
        tokens = capacity;
    }

    /// Whether something can be sent now. Its size is deducted afterwards, and may overdraw the
    /// bucket.
    public synchronized boolean isFree(long now) {
        if (hasBegun) {
            tokens = Math.min(capacity, tokens + Math.max(0, now - countedAt) * bytesPerNano);
        }
        countedAt = hasBegun ? Math.max(countedAt, now) : now;
        hasBegun = true;
        return tokens > 0;
    }

    public synchronized void take(long bytes) {
        tokens -= bytes;
    }

    /// When something can be sent.
    public synchronized long freeAt(long now) {
        return isFree(now) ? now : now + (long) Math.ceil(-tokens / bytesPerNano) + 1;
    }
}
