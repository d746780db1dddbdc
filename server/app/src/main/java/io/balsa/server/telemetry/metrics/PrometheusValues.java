package io.balsa.server.telemetry.metrics;

import io.balsa.raft.node.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;

/// Builds Prometheus metrics from values that are counted elsewhere.
final class PrometheusValues {
    /// Buckets end at powers of two of nanoseconds, from 0.1 ms to 17 s.
    private static final int BUCKET_BITS_MIN = 17;

    private static final int BUCKET_BITS_MAX = 34;

    private PrometheusValues() {}

    static GaugeSnapshot gauge(String name, long value) {
        var point = GaugeDataPointSnapshot.builder().value((double) value).build();
        return GaugeSnapshot.builder().name(name).dataPoint(point).build();
    }

    /// The exposition format appends `_total` to the name.
    static CounterSnapshot counter(String name, long value) {
        return CounterSnapshot.builder().name(name).dataPoint(point(value, Labels.EMPTY)).build();
    }

    static CounterDataPointSnapshot point(long value, Labels labels) {
        return CounterDataPointSnapshot.builder().value((double) value).labels(labels).build();
    }

    static HistogramDataPointSnapshot times(Histogram times, Labels labels) {
        var buckets = ClassicHistogramBuckets.builder();
        var before = 0L;
        for (var bits = BUCKET_BITS_MIN; bits <= BUCKET_BITS_MAX; bits++) {
            var atMostNanos = (1L << bits) - 1;
            var count = times.countAtMost(atMostNanos);
            buckets.bucket(atMostNanos / 1e9, count - before);
            before = count;
        }
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(
                        buckets.bucket(Double.POSITIVE_INFINITY, times.count() - before).build())
                .sum(times.totalNanos() / 1e9)
                .labels(labels)
                .build();
    }
}
