package io.balsa.server.telemetry.metrics;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.node.metrics.Histogram;
import io.balsa.server.service.runtime.ServiceRuntime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// A member's metrics for the last hour, kept in memory, so that the console has charts without an
/// external collector.
public final class RecentMetrics {

    private static final Logger LOG = LoggerFactory.getLogger(RecentMetrics.class);

    /// One hour.
    static final int SAMPLES = 720;

    static final long INTERVAL_MILLIS = 5_000;

    private static final double PERCENTILE = 0.99;

    private final List<Series> series = new ArrayList<>();
    private int samples;
    private volatile InstantSource wallClock = InstantSource.system();

    /// @param next measures the interval since its previous call; NaN if there was nothing to
    ///   measure
    /// @param values a ring buffer
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Series(String name, DoubleSupplier next, double[] values) {
        /// An exception would cancel the scheduled task, and with it all series.
        double measure() {
            try {
                return next.getAsDouble();
            } catch (RuntimeException e) {
                LOG.debug("could not sample {}", name, e);
                return Double.NaN;
            }
        }
    }

    /// Evenly spaced samples, oldest first.
    ///
    /// @param endMillis the time of the latest sample, in Unix milliseconds
    /// @param series by name; NaN where there was nothing to measure
    public record Recording(long endMillis, long intervalMillis, Map<String, double[]> series) {}

    /// Adds a gauge.
    synchronized void value(String name, DoubleSupplier value) {
        series.add(new Series(name, value, new double[SAMPLES]));
    }

    /// Adds the per-second rate of a counter.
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

    /// Adds the p99 latency of each interval, in milliseconds.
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

    /// Starts sampling, until the member stops.
    void start(ServiceRuntime runtime) {
        wallClock = runtime.wallClock();
        runtime.scheduler().execute(this::sample);
        runtime.scheduler().repeat(this::sample, MILLISECONDS.toNanos(INTERVAL_MILLIS));
    }

    synchronized void sample() {
        for (var each : series) {
            each.values[samples % SAMPLES] = each.measure();
        }
        samples++;
    }

    /// All samples of the last hour.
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
        return new Recording(wallClock.millis(), INTERVAL_MILLIS, found);
    }
}
