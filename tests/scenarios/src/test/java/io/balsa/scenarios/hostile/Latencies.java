package io.balsa.scenarios.hostile;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The latencies of the honest user, by operation and phase. Thread-safe.
///
/// Each is measured from the time at which its request was due, not from when it was sent, and
/// failed requests count too. Otherwise a stall would hide most of the requests that it delays.
final class Latencies {
    enum Operation {
        PUT,
        GET,
        /// From when a put was due until its event arrives.
        WATCH_EVENT,
        LEASE_RENEWAL;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    enum Phase {
        WARM_UP,
        CALM,
        ATTACK,
        CALM_AGAIN
    }

    /// When a request was due, by [System#nanoTime].
    record Due(Phase phase, long nanos) {}

    private record Sample(Operation operation, Phase phase, long nanos) {}

    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();

    void record(Operation operation, Due due) {
        samples.add(new Sample(operation, due.phase(), System.nanoTime() - due.nanos()));
    }

    /// The p99 under attack, divided by the p99 before it. NaN without samples.
    double p99Ratio(Operation operation) {
        return millis(sorted(operation, Phase.ATTACK), 0.99)
                / millis(sorted(operation, Phase.CALM), 0.99);
    }

    List<String> table() {
        var lines = new ArrayList<String>();
        lines.add("%-14s%26s%26s%26s".formatted("", "calm", "attack", "calm again"));
        var columns = "%8s%9s%9s".formatted("samples", "p50 ms", "p99 ms");
        lines.add("%-14s%s%11s".formatted("", columns.repeat(3), "p99 ratio"));
        for (var operation : Operation.values()) {
            var line = new StringBuilder("%-14s".formatted(operation.label()));
            for (var phase : List.of(Phase.CALM, Phase.ATTACK, Phase.CALM_AGAIN)) {
                var nanos = sorted(operation, phase);
                line.append(
                        "%8d%9.1f%9.1f"
                                .formatted(nanos.length, millis(nanos, 0.5), millis(nanos, 0.99)));
            }
            lines.add(line + "%11.1f".formatted(p99Ratio(operation)));
        }
        return lines;
    }

    private long[] sorted(Operation operation, Phase phase) {
        return samples.stream()
                .filter(sample -> sample.operation() == operation && sample.phase() == phase)
                .mapToLong(Sample::nanos)
                .sorted()
                .toArray();
    }

    private static double millis(long[] sorted, double quantile) {
        return sorted.length == 0
                ? Double.NaN
                : sorted[(int) Math.ceil(quantile * sorted.length) - 1] / 1e6;
    }
}
