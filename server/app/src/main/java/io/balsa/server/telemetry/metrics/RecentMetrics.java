package io.balsa.server.telemetry.metrics;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.node.metrics.Histogram;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// What a member measured within the last hour, in memory. So there are charts without another
/// program that collects metrics.
public final class RecentMetrics {
    /// An hour.
    private static final Logger LOG = LoggerFactory.getLogger(RecentMetrics.class);

    static final int SAMPLES = 720;

    static final long INTERVAL_MILLIS = 5_000;

    private static final double PERCENTILE = 0.99;

    private final List<Series> series = new ArrayList<>();
    private int samples;

    /// @param next measures the time since it was asked before; NaN if there was nothing to measure
    /// @param values a ring
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Series(String name, DoubleSupplier next, double[] values) {
        /// An exception would end the clock's task, and all series with it.
        double measure() {
            try {
                return next.getAsDouble();
            } catch (RuntimeException e) {
                LOG.debug("{} cannot be measured", name, e);
                return Double.NaN;
            }
        }
    }

    /// Measurements at equal distances, the oldest first.
    ///
    /// @param endMillis when the latest were made, in milliseconds since 1970
    /// @param series by name; NaN where there was nothing to measure
    public record Recording(long endMillis, long intervalMillis, Map<String, double[]> series) {}

    /// Adds something that has a value at each moment.
    synchronized void value(String name, DoubleSupplier value) {
        series.add(new Series(name, value, new double[SAMPLES]));
    }

    /// Adds how much a counter grows in a second.
    void rate(String name, DoubleSupplier counter) {
        value(
                name,
                new DoubleSupplier() {
                    private double before = counter.getAsDouble();

                    @Override
                    public double getAsDouble() {
                        var now = counter.getAsDouble();
                        var growth = now - before;
                        before = now;
                        return growth / MILLISECONDS.toSeconds(INTERVAL_MILLIS);
                    }
                });
    }

    /// Adds the time in milliseconds within which 99 % of the events of each interval were over.
    void percentile(String name, Supplier<Histogram> times) {
        value(
                name,
                new DoubleSupplier() {
                    private Histogram before = times.get();

                    @Override
                    public double getAsDouble() {
                        var now = times.get();
                        var nanos = nanosAtPercentile(before, now);
                        before = now;
                        return nanos;
                    }
                });
    }

    private static double nanosAtPercentile(Histogram before, Histogram now) {
        var old = before.buckets();
        var all = now.buckets();
        var rank = PERCENTILE * (now.count() - before.count());
        for (var at = 0; rank > 0 && at < all.size(); at++) {
            if (all.get(at).count() - old.get(at).count() >= rank) {
                return Latencies.millis(Math.min(now.maxNanos(), all.get(at).atMostNanos()));
            }
        }
        return Double.NaN;
    }

    /// Measures from now on, until `clock` ends.
    void start(ScheduledExecutorService clock) {
        var _ = clock.scheduleAtFixedRate(this::sample, 0, INTERVAL_MILLIS, MILLISECONDS);
    }

    synchronized void sample() {
        for (var each : series) {
            each.values[samples % SAMPLES] = each.measure();
        }
        samples++;
    }

    /// Everything that was measured within the hour.
    public synchronized Recording recording() {
        var found = new LinkedHashMap<String, double[]>();
        for (var each : series) {
            var values = Arrays.copyOf(each.values, Math.min(samples, SAMPLES));
            if (samples > SAMPLES) {
                var oldest = samples % SAMPLES;
                System.arraycopy(each.values, oldest, values, 0, SAMPLES - oldest);
                System.arraycopy(each.values, 0, values, SAMPLES - oldest, oldest);
            }
            found.put(each.name, values);
        }
        return new Recording(System.currentTimeMillis(), INTERVAL_MILLIS, found);
    }
}
