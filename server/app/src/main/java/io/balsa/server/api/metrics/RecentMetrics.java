package io.balsa.server.api.metrics;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The metrics of all members for the last day, kept in memory, so that the console has charts
/// without an external collector, whichever member serves it.
public final class RecentMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(RecentMetrics.class);

    /// Per [Range].
    static final int SAMPLES = 720;

    static final long INTERVAL_MILLIS = 5_000;

    private static final double PERCENTILE = 0.99;

    private final List<Metric> metrics = new ArrayList<>();
    private final Map<MemberId, Map<String, Series>> members = new TreeMap<>();
    private int samples;
    private long sampledAtMillis;

    /// How far back a recording goes.
    public enum Range {
        HOUR(1),
        DAY(24);

        /// How many samples make one of its values.
        private final int stride;

        Range(int stride) {
            this.stride = stride;
        }
    }

    /// Takes this member's sample, and returns the latest of every member.
    @FunctionalInterface
    interface Exchange {
        Map<MemberId, Map<String, Double>> apply(Map<String, Double> own);
    }

    /// @param next measures the interval since its previous call; NaN if there was nothing to
    ///   measure
    /// @param isRate whether several samples combine to their mean, instead of their maximum
    private record Metric(String name, DoubleSupplier next, boolean isRate) {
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

    /// One metric of one member, in a ring buffer per range.
    private static final class Series {
        private final double[] hour = missing();
        private final double[] day = missing();

        private static double[] missing() {
            var values = new double[SAMPLES];
            Arrays.fill(values, Double.NaN);
            return values;
        }

        void set(int sample, double value, boolean isRate) {
            var at = sample % SAMPLES;
            hour[at] = value;
            var stride = Range.DAY.stride;
            var combined = Arrays.stream(hour, at - at % stride, at + 1).filter(Double::isFinite);
            day[sample / stride % SAMPLES] =
                    (isRate ? combined.average() : combined.max()).orElse(Double.NaN);
        }

        double[] values(Range range, int samples) {
            var ring = range == Range.HOUR ? hour : day;
            var end = Math.ceilDiv(samples, range.stride);
            return IntStream.range(Math.max(0, end - SAMPLES), end)
                    .mapToDouble(at -> ring[at % SAMPLES])
                    .toArray();
        }
    }

    /// Evenly spaced values, oldest first.
    ///
    /// @param endMillis the time of the latest sample, in Unix milliseconds
    /// @param members each member's series by name; NaN where there is no value
    public record Recording(
            long endMillis, long intervalMillis, Map<MemberId, Map<String, double[]>> members) {}

    /// Adds a gauge.
    void value(String name, DoubleSupplier value) {
        add(name, false, value);
    }

    private synchronized void add(String name, boolean isRate, DoubleSupplier next) {
        metrics.add(new Metric(name, next, isRate));
    }

    /// Adds the per-second rate of a counter.
    void rate(String name, DoubleSupplier counter) {
        add(
                name,
                true,
                new DoubleSupplier() {
                    private double before = counter.getAsDouble();

                    @Override
                    public double getAsDouble() {
                        var now = counter.getAsDouble();
                        var growth = now - before;
                        before = now;
                        return growth / Duration.ofMillis(INTERVAL_MILLIS).toSeconds();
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
                return Math.min(now.maxNanos(), all.get(at).atMostNanos()) / 1e6;
            }
        }
        return Double.NaN;
    }

    /// Starts sampling, until the member stops.
    void start(Exchange exchange, ServiceRuntime runtime) {
        Runnable sample = () -> sample(exchange, runtime.wallClock().millis());
        runtime.scheduler().execute(sample);
        runtime.scheduler().repeat(sample, MILLISECONDS.toNanos(INTERVAL_MILLIS));
    }

    synchronized void sample(Exchange exchange, long nowMillis) {
        var own = new TreeMap<String, Double>();
        metrics.forEach(metric -> own.put(metric.name, metric.measure()));
        var latest = exchange.apply(own);
        members.keySet().retainAll(latest.keySet());
        latest.forEach((member, values) -> {
            var series = members.computeIfAbsent(member, _ -> new LinkedHashMap<>());
            for (var metric : metrics) {
                series.computeIfAbsent(metric.name, _ -> new Series())
                        .set(samples, values.getOrDefault(metric.name, Double.NaN), metric.isRate);
            }
        });
        samples++;
        sampledAtMillis = nowMillis;
    }

    /// All values in a range.
    public synchronized Recording recording(Range range) {
        var found = new TreeMap<MemberId, Map<String, double[]>>();
        members.forEach((member, series) -> {
            var values = new LinkedHashMap<String, double[]>();
            series.forEach((name, each) -> values.put(name, each.values(range, samples)));
            found.put(member, values);
        });
        return new Recording(sampledAtMillis, INTERVAL_MILLIS * range.stride, found);
    }
}
