package io.balsa.server.kernel.request.admission;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

/// Tells whether expensive work is in the way of other owners: whether they keep sending more than
/// ten requests per second. An occasional request is no reason to slow anybody down.
///
/// Thread-safe. Requests that race may be counted as one.
final class Contention {
    private static final long REQUEST_NANOS = MILLISECONDS.toNanos(100);
    private static final long THRESHOLD_NANOS = SECONDS.toNanos(1);

    /// Contention outlasts its last request by at most this, minus the threshold.
    private static final long LEAD_NANOS_MAX = SECONDS.toNanos(3);

    /// The owner of the latest expensive task.
    private volatile @Nullable Object worker;

    /// Each request of another owner moves this ahead of the clock, which catches up in between.
    private volatile long markNanos;

    Contention(long nowNanos) {
        this.markNanos = nowNanos;
    }

    void onExpensiveTask(Object owner) {
        worker = owner;
    }

    void onRequest(Object owner, long nowNanos) {
        var other = worker;
        if (other != null && !other.equals(owner)) {
            var lead = Math.max(0, markNanos - nowNanos) + REQUEST_NANOS;
            markNanos = nowNanos + Math.min(lead, LEAD_NANOS_MAX);
        }
    }

    boolean exists(long nowNanos) {
        return markNanos - nowNanos > THRESHOLD_NANOS;
    }
}
