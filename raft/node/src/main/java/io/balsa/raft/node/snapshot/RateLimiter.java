package io.balsa.raft.node.snapshot;

/// A token bucket that limits bytes per second.
final class RateLimiter {
    private static final double SECOND = 1e9;

    private final double bytesPerNano;
    private final double savedMax;
    private double saved;
    private long countedAt;
    private boolean hasBegun;

    RateLimiter(long bytesPerSecond, long savedMax) {
        this.bytesPerNano = bytesPerSecond / SECOND;
        this.savedMax = savedMax;
        saved = savedMax;
    }

    /// Whether something can be sent now. Its size is deducted afterwards, and may overdraw the
    /// bucket.
    boolean isFree(long now) {
        if (hasBegun) {
            saved = Math.min(savedMax, saved + (now - countedAt) * bytesPerNano);
        }
        hasBegun = true;
        countedAt = now;
        return saved > 0;
    }

    void take(long bytes) {
        saved -= bytes;
    }

    /// When something can be sent.
    long freeAt(long now) {
        return isFree(now) ? now : now + (long) Math.ceil(-saved / bytesPerNano) + 1;
    }
}
