package io.balsa.client;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// Exponential backoff with jitter, applied each time the client has tried every endpoint.
///
/// @param first the maximum delay before the second round
/// @param max the maximum delay before any round
public record RetryBackoff(Duration first, Duration max) {
    private static final int DOUBLINGS_MAX = 20;

    public static final RetryBackoff DEFAULT =
            new RetryBackoff(Duration.ofMillis(20), Duration.ofSeconds(1));

    public RetryBackoff {
        if (first.toNanos() <= 0 || max.compareTo(first) < 0) {
            throw new IllegalArgumentException(
                    ("invalid backoff from %s to %s: the first delay must be positive"
                                    + " and not above the maximum")
                            .formatted(first, max));
        }
    }

    /// The delay in nanoseconds: at least half of this round's maximum, so that a client never
    /// retries immediately.
    ///
    /// @param round 0 before the second round
    public long nanos(int round, RandomGenerator random) {
        var doubled = first.toNanos() << Math.min(round, DOUBLINGS_MAX);
        var top = doubled <= 0 ? max.toNanos() : Math.min(doubled, max.toNanos());
        return top / 2 + random.nextLong(top / 2 + 1);
    }
}
