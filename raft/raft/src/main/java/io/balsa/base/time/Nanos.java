package io.balsa.base.time;

import java.time.Duration;

/// Saturating arithmetic for times in nanoseconds.
public final class Nanos {
    private Nanos() {}

    public static long of(Duration duration) {
        try {
            return duration.toNanos();
        } catch (ArithmeticException e) {
            return duration.isNegative() ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    /// The time `timeout` after `now`; [Long#MAX_VALUE] for never.
    public static long after(long now, long timeout) {
        var time = now + timeout;
        return timeout > 0 && time < now ? Long.MAX_VALUE : time;
    }
}
