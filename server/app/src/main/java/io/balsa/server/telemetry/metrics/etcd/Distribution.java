package io.balsa.server.telemetry.metrics.etcd;

import io.balsa.raft.node.metrics.Histogram;

import java.util.function.DoubleToLongFunction;

/// Observed values, which can be sorted into any buckets.
///
/// @param countAtMost the number of values up to a bound
record Distribution(long count, double sum, DoubleToLongFunction countAtMost) {
    static final Distribution EMPTY = new Distribution(0, 0, _ -> 0);

    /// A time that is less than a sixteenth below a bound may be counted as above it.
    static Distribution seconds(Histogram times) {
        return of(times, 1e9);
    }

    static Distribution millis(Histogram times) {
        return of(times, 1e6);
    }

    private static Distribution of(Histogram times, double unitNanos) {
        return new Distribution(
                times.count(),
                times.totalNanos() / unitNanos,
                bound -> times.countAtMost(Math.round(bound * unitNanos)));
    }

    Distribution plus(Distribution other) {
        return new Distribution(
                count + other.count,
                sum + other.sum,
                bound -> countAtMost.applyAsLong(bound) + other.countAtMost.applyAsLong(bound));
    }
}
