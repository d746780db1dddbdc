package io.balsa.raft.transport.socket;

import io.balsa.raft.transport.TransportTiming;

import java.util.random.RandomGenerator;

/// Exponential reconnection backoff, capped, with jitter so that members do not reconnect in waves.
final class RedialBackoff {
    private final TransportTiming timing;
    private final RandomGenerator random;
    private long nextNanos;

    RedialBackoff(TransportTiming timing, RandomGenerator random) {
        this.timing = timing;
        this.random = random;
        reset();
    }

    /// The next delay in nanoseconds: between half and all of the current backoff.
    long next() {
        var due = nextNanos;
        nextNanos = Math.min(timing.backoffMaxNanos(), due * 2);
        return due / 2 + random.nextLong(due / 2 + 1);
    }

    void reset() {
        nextNanos = timing.backoffMinNanos();
    }
}
