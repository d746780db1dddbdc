package io.balsa.raft.micrometer;

import io.balsa.raft.node.metrics.Histogram;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Meters for a duration: count and total, percentiles since the start, and a histogram for
/// percentiles of any period.
///
/// @param name the name of the timer; the other names begin with it
/// @param what what is timed, for descriptions
record TimeMeters(String name, String what, Supplier<Histogram> times) {
    private static final double[] PERCENTILES = {50, 90, 99, 99.9};

    /// The buckets of the histogram end at powers of two of nanoseconds, from 16 µs to 17 s.
    private static final int BUCKET_BITS_MIN = 14;

    private static final int BUCKET_BITS_MAX = 34;

    void bind(MeterRegistry registry, Tags tags) {
        FunctionTimer.builder(
                        name,
                        times,
                        source -> source.get().count(),
                        source -> source.get().totalNanos(),
                        TimeUnit.NANOSECONDS)
                .description(what)
                .tags(tags)
                .register(registry);
        for (var percentile : PERCENTILES) {
            TimeGauge.builder(
                            name + ".percentile",
                            times,
                            TimeUnit.NANOSECONDS,
                            source -> source.get().nanosAtPercentile(percentile))
                    .description(what + ": percentile since startup")
                    .tags(tags.and("percentile", Double.toString(percentile)))
                    .strongReference(true) // The other meters hold `times` only weakly.
                    .register(registry);
        }
        for (var bits = BUCKET_BITS_MIN; bits <= BUCKET_BITS_MAX; bits++) {
            var atMostNanos = (1L << bits) - 1;
            bindBucket(registry, tags.and("le", Double.toString(atMostNanos / 1e9)), atMostNanos);
        }
        bindBucket(registry, tags.and("le", "+Inf"), Long.MAX_VALUE);
    }

    /// A counter for each bucket, because Micrometer's own histograms cannot be filled from
    /// outside.
    private void bindBucket(MeterRegistry registry, Tags tags, long atMostNanos) {
        FunctionCounter.builder(
                        name + ".histogram", times, source -> source.get().countAtMost(atMostNanos))
                .description(what + ": number of samples of at most `le` seconds")
                .tags(tags)
                .register(registry);
    }
}
