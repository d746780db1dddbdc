package io.balsa.cli.bench;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.Status;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Records latencies and failures. Thread-safe, except for [#lap] and [#total].
final class RequestStatistics {
    private static final long LATENCY_NANOS_MIN = MICROSECONDS.toNanos(1);
    private static final long LATENCY_NANOS_MAX = SECONDS.toNanos(600);
    private static final int SIGNIFICANT_DIGITS = 3;

    private final Recorder latencyNanos =
            new Recorder(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX, SIGNIFICANT_DIGITS);
    private final ConcurrentHashMap<String, Failed> failures = new ConcurrentHashMap<>();
    private final Histogram total = histogram();

    /// How often requests failed in one way.
    ///
    /// @param message of the first failure
    record Failed(long times, String message) {
        private Failed once(Failed another) {
            return new Failed(times + another.times, message);
        }
    }

    void succeeded(long nanos) {
        latencyNanos.recordValue(Math.clamp(nanos, 0, LATENCY_NANOS_MAX));
    }

    void failed(Status status) {
        failures.merge(status.getCode().name(), new Failed(1, describe(status)), Failed::once);
    }

    /// The latencies since the last lap. Call it and [#total] from a single thread.
    Histogram lap() {
        var lap = latencyNanos.getIntervalHistogram();
        total.add(lap);
        return lap;
    }

    /// The latencies of all laps so far.
    Histogram total() {
        return total;
    }

    /// Failures so far by status, in alphabetical order.
    Map<String, Failed> failures() {
        return new TreeMap<>(failures);
    }

    /// If a connection fails, the cause says why.
    private static String describe(Status status) {
        var cause = status.getCause();
        return requireNonNullElse(
                cause == null ? status.getDescription() : cause.getMessage(), "no details");
    }

    private static Histogram histogram() {
        return new Histogram(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX, SIGNIFICANT_DIGITS);
    }
}
