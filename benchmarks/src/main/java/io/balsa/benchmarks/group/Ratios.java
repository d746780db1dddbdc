package io.balsa.benchmarks.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// The ratios of one contender to each of the others in the same round: median, minimum and
/// maximum.
final class Ratios {
    static final String HEADING = "puts/s | p99 | CPU/put";

    private Ratios() {}

    /// One row for each Balsa contender and each other contender. If there is no Balsa contender,
    /// the first one is used.
    static String rows(int clients, List<String> names, Map<String, List<Measurement>> turns) {
        var own = names.stream().filter(name -> name.startsWith("balsa")).toList();
        var others = new ArrayList<>(names);
        var rows = new StringJoiner("\n");
        for (var subject : own.isEmpty() ? List.of(names.getFirst()) : own) {
            others.remove(subject);
            others.forEach(other -> rows.add(row(clients, subject, other, turns)));
        }
        return rows.toString();
    }

    private static String row(
            int clients, String subject, String other, Map<String, List<Measurement>> turns) {
        var own = turns.getOrDefault(subject, List.of());
        var others = turns.getOrDefault(other, List.of());
        return "| %d | %s / %s | %s | %s | %s |"
                .formatted(
                        clients,
                        subject,
                        other,
                        ratio(own, others, Measurement::putsPerSecond),
                        ratio(own, others, Measurement::p99Micros),
                        ratio(own, others, Measurement::cpuMicros));
    }

    private static String ratio(
            List<Measurement> own, List<Measurement> others, ToDoubleFunction<Measurement> metric) {
        var sorted =
                IntStream.range(0, own.size())
                        .mapToDouble(round ->
                                metric.applyAsDouble(own.get(round))
                                        / metric.applyAsDouble(others.get(round)))
                        .sorted()
                        .toArray();
        return "%.2f (%.2f..%.2f)"
                .formatted(sorted[sorted.length / 2], sorted[0], sorted[sorted.length - 1]);
    }
}
