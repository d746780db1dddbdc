package io.balsa.cli.bench;

import org.HdrHistogram.Histogram;

import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The result of a run, and its text and JSON forms.
///
/// @param latencyNanos latency of all successful requests
/// @param failures failed requests, by status
record BenchResult(Pace pace, Histogram latencyNanos, Map<String, Failed> failures) {
    /// If the generator keeps more of the machine busy than this, it may limit the result.
    private static final double BUSY_SHARE = 0.9;

    /// Totals for the period in which the generator sent requests.
    ///
    /// @param responses responses received in that period
    /// @param cpuNanos CPU time of the whole generator process
    record Pace(long responses, long elapsedNanos, long cpuNanos) {}

    /// How often requests failed in one way.
    ///
    /// @param message of the first failure
    record Failed(long times, String message) {
        Failed plus(Failed more) {
            return new Failed(times + more.times, message);
        }

        static long total(Map<String, Failed> all) {
            return all.values().stream().mapToLong(Failed::times).sum();
        }
    }

    /// The number of successful requests.
    long responses() {
        return latencyNanos.getTotalCount();
    }

    private double perSecond() {
        return pace.responses * 1e9 / pace.elapsedNanos;
    }

    /// @param percentile such as 99.9
    private double millis(double percentile) {
        return rounded(latencyNanos.getValueAtPercentile(percentile) / 1e6);
    }

    /// Three decimals: more would be noise.
    private static double rounded(double number) {
        return Math.round(number * 1e3) / 1e3;
    }

    /// Adds the result to the description of its run.
    ObjectNode addTo(ObjectNode json) {
        json.put("elapsed_seconds", rounded(pace.elapsedNanos / 1e9));
        json.put("requests", responses());
        json.put("throughput_per_second", rounded(perSecond()));
        json.putObject("latency_ms")
                .put("p50", millis(50))
                .put("p90", millis(90))
                .put("p99", millis(99))
                .put("p99.9", millis(99.9))
                .put("max", millis(100))
                .put("mean", rounded(latencyNanos.getMean() / 1e6));
        var failedTimes = json.putObject("failures");
        failures.forEach((status, failed) -> failedTimes.put(status, failed.times));
        return json.put("generator_cpu_seconds", rounded(pace.cpuNanos / 1e9));
    }

    /// The result as newline-terminated lines of text.
    ///
    /// @param threads how many the generator has
    String text(int threads) {
        var cores = (double) pace.cpuNanos / pace.elapsedNanos;
        var isBusy =
                cores > BUSY_SHARE * Math.min(threads, Runtime.getRuntime().availableProcessors());
        return String.format(
                Locale.ROOT,
                """
                throughput  %,.0f per second  (%,d requests in %.1f s)
                latency     p50 %.2f ms   p90 %.2f ms   p99 %.2f ms   p99.9 %.2f ms   max %.2f ms
                failed      %s
                generator   %.2f cores, %.1f µs per request%s
                """,
                perSecond(),
                pace.responses,
                pace.elapsedNanos / 1e9,
                millis(50),
                millis(90),
                millis(99),
                millis(99.9),
                millis(100),
                failures.isEmpty() ? "none" : failureText(),
                cores,
                pace.cpuNanos / 1e3 / Math.max(1, pace.responses),
                isBusy ? "  <- saturated: the generator may be the bottleneck" : "");
    }

    String failureText() {
        var total = String.format(Locale.ROOT, "%,d: ", Failed.total(failures));
        return failures.entrySet().stream()
                .map(each ->
                        String.format(
                                Locale.ROOT,
                                "%,d × %s (%s)",
                                each.getValue().times,
                                each.getKey(),
                                each.getValue().message))
                .collect(Collectors.joining("; ", total, ""));
    }
}
