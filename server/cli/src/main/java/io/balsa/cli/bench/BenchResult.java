package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.bench.RequestStatistics.Failed;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.Table;

import org.HdrHistogram.Histogram;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;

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

    /// Several targets, measured in alternating rounds, so that disturbances affect all of them.
    ///
    /// A ratio is computed within one round: the first target over the other. The table shows the
    /// median over all rounds.
    ///
    /// @param rounds each has one result per target, in the order of `targets`
    record Comparison(List<String> targets, List<List<BenchResult>> rounds) {

        /// A table of medians, and of ratios with their range.
        String text() {
            var table =
                    new Table(
                            "target",
                            "requests/s",
                            "p50 ms",
                            "p99 ms",
                            "failed",
                            "requests/s, ratio",
                            "p50, ratio",
                            "p99, ratio");
            for (var i = 0; i < targets.size(); i++) {
                table.row(
                        targets.get(i),
                        number("%,.0f", median(i, BenchResult::perSecond)),
                        number("%.2f", median(i, result -> result.millis(50))),
                        number("%.2f", median(i, result -> result.millis(99))),
                        number("%,.0f", sum(i, BenchResult::failed)),
                        ratioText(i, BenchResult::perSecond),
                        ratioText(i, result -> result.millis(50)),
                        ratioText(i, result -> result.millis(99)));
            }
            return table.text();
        }

        ObjectNode json() {
            var json = Json.object();
            var medians = json.putObject("medians");
            for (var i = 0; i < targets.size(); i++) {
                var target = medians.putObject(targets.get(i));
                target.put("throughput_per_second", median(i, BenchResult::perSecond));
                target.put("p50_ms", median(i, result -> result.millis(50)));
                target.put("p99_ms", median(i, result -> result.millis(99)));
                if (i > 0) {
                    var over = "ratio_of_" + targets.getFirst();
                    target.put(over + "_throughput", middle(ratios(i, BenchResult::perSecond)));
                    target.put(over + "_p50", middle(ratios(i, result -> result.millis(50))));
                    target.put(over + "_p99", middle(ratios(i, result -> result.millis(99))));
                }
            }
            var all = json.putArray("rounds");
            rounds.forEach(round -> round.forEach(result -> all.add(result.json())));
            return json;
        }

        private String ratioText(int target, ToDoubleFunction<BenchResult> metric) {
            if (target == 0) {
                return "";
            }
            var ratios = ratios(target, metric);
            return String.format(
                    Locale.ROOT,
                    "%s is %.2f× (%.2f … %.2f)",
                    targets.getFirst(),
                    middle(ratios),
                    ratios[0],
                    ratios[ratios.length - 1]);
        }

        private double median(int target, ToDoubleFunction<BenchResult> metric) {
            return middle(metricValues(target, metric));
        }

        private double sum(int target, ToDoubleFunction<BenchResult> metric) {
            return Arrays.stream(metricValues(target, metric)).sum();
        }

        private double[] metricValues(int target, ToDoubleFunction<BenchResult> metric) {
            return rounds.stream()
                    .mapToDouble(round -> metric.applyAsDouble(round.get(target)))
                    .sorted()
                    .toArray();
        }

        private double[] ratios(int target, ToDoubleFunction<BenchResult> metric) {
            return rounds.stream()
                    .mapToDouble(round ->
                            metric.applyAsDouble(round.getFirst())
                                    / metric.applyAsDouble(round.get(target)))
                    .sorted()
                    .toArray();
        }

        private static double middle(double[] sorted) {
            var half = sorted.length / 2;
            return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        }

        private static String number(String format, double number) {
            return String.format(Locale.ROOT, format, number);
        }
    }
}
