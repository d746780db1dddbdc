package io.balsa.base.time;

import java.util.random.RandomGenerator;

/// Exponential backoff: a pause that doubles after each failure, up to a limit.

public record Backoff(long firstNanos, long maxNanos) {
    /// The pause that follows this many earlier ones.
    public long nanos(int pauses) {
        return pauses >= Long.numberOfLeadingZeros(firstNanos)
                ? maxNanos
                : Math.min(firstNanos << pauses, maxNanos);
    }

    /// Between half and all of that pause, so that those who failed together do not retry together.
    public long nanos(int pauses, RandomGenerator jitter) {
        var half = nanos(pauses) / 2;
        return half + jitter.nextLong(half + 1);
    }
}
