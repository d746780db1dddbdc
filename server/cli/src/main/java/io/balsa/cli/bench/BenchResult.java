package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.bench.RequestStatistics.Failed;
import io.balsa.cli.terminal.Json;

import org.HdrHistogram.Histogram;

import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/// The result of a run, and its text and JSON forms.
///
/// @param target name of the target
/// @param latencyNanos latency of all successful requests
/// @param failures failed requests, by status
record BenchResult(String target, Pace pace, Histogram latencyNanos, Map<String, Failed> failures) {
    private static final double[] PERCENTILES = {50, 90, 99, 99.9};

    /// If the generator is busier than this, it may limit the result.
    private static final double BUSY_SHARE = 0.9;

    private static final String BUSY_HINT =
            "  <- saturated: the generator may be the bottleneck, try more --threads";

    /// Totals for the period in which the generator sent requests.
    ///
    /// @param responses responses received in that period
    /// @param cpuNanos CPU time of the whole generator process
    record Pace(long responses, long elapsedNanos, long cpuNanos) {}

    /// The number of successful requests.
    long responses() {
        return latencyNanos.getTotalCount();
    }

    long failed() {
        return failures.values().stream().mapToLong(Failed::times).sum();
    }

    double perSecond() {
        return pace.responses * (double) SECONDS.toNanos(1) / pace.elapsedNanos;
    }

    /// How many cores the generator kept busy.
    double generatorCores() {
        return (double) pace.cpuNanos / pace.elapsedNanos;
    }

    /// @param percentile such as 99.9
    double millis(double percentile) {
        return latencyNanos.getValueAtPercentile(percentile) / 1e6;
    }

    double maxMillis() {
        return latencyNanos.getMaxValue() / 1e6;
    }

    /// The result as JSON.
    ObjectNode json() {
        var json = Json.object();
        json.put("target", target);
        json.put("elapsed_seconds", rounded(pace.elapsedNanos() / 1e9));
        json.put("requests", responses());
        json.put("throughput_per_second", rounded(perSecond()));
        var latency = json.putObject("latency_ms");
        for (var percentile : PERCENTILES) {
            latency.put(name(percentile), rounded(millis(percentile)));
        }
        latency.put("max", rounded(maxMillis()));
        latency.put("mean", rounded(latencyNanos.getMean() / 1e6));
        var failedTimes = json.putObject("failures");
        failures.forEach((status, failed) -> failedTimes.put(status, failed.times()));
        json.put("generator_cpu_seconds", rounded(pace.cpuNanos() / 1e9));
        return json;
    }

    /// The result as newline-terminated lines of text.
    String text(BenchPlan plan) {
        var lines = new StringJoiner("\n", "", "\n");
        lines.add(
                String.format(Locale.ROOT, "throughput  %,.0f per second", perSecond())
                        + String.format(
                                Locale.ROOT,
                                "  (%,d requests in %.1f s)",
                                pace.responses(),
                                pace.elapsedNanos() / 1e9));
        lines.add(
                String.format(Locale.ROOT, "latency     p50 %.2f ms", millis(50))
                        + String.format(Locale.ROOT, "   p90 %.2f ms", millis(90))
                        + String.format(Locale.ROOT, "   p99 %.2f ms", millis(99))
                        + String.format(Locale.ROOT, "   p99.9 %.2f ms", millis(99.9))
                        + String.format(Locale.ROOT, "   max %.2f ms", maxMillis()));
        lines.add("failed      " + failureText());
        lines.add(
                String.format(Locale.ROOT, "generator   %.2f cores", generatorCores())
                        + String.format(Locale.ROOT, ", %.1f µs per request", cpuMicros())
                        + (isBusy(plan) ? BUSY_HINT : ""));
        return lines.toString();
    }

    private String failureText() {
        var all = failed();
        if (all == 0) {
            return "none";
        }
        var text = new StringJoiner("; ", String.format(Locale.ROOT, "%,d: ", all), "");
        failures.forEach((status, failed) ->
                text.add(
                        String.format(
                                Locale.ROOT,
                                "%,d × %s (%s)",
                                failed.times(),
                                status,
                                failed.message())));
        return text.toString();
    }

    private double cpuMicros() {
        return pace.cpuNanos() / 1e3 / Math.max(1, pace.responses());
    }

    private boolean isBusy(BenchPlan plan) {
        return generatorCores() > BUSY_SHARE * plan.load().threads();
    }

    private static String name(double percentile) {
        return percentile == Math.rint(percentile)
                ? "p%d".formatted((long) percentile)
                : "p" + percentile;
    }

    /// Three decimals: more would be noise.
    private static double rounded(double number) {
        return Math.round(number * 1e3) / 1e3;
    }
}
