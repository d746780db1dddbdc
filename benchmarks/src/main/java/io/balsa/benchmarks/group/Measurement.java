package io.balsa.benchmarks.group;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/// The results of one turn. CPU time and allocation are per put, and include the clients and all
/// three members.
///
/// @param bytes allocated, negative if unknown
/// @param syncsPerSecond fsyncs of all members together, negative if unknown
record Measurement(
        double putsPerSecond,
        double p50Micros,
        double p99Micros,
        double cpuMicros,
        double bytes,
        double syncsPerSecond) {
    static final String HEADING =
            "puts/s | min..max | p50 µs | p99 µs | CPU/put µs | B/put | syncs/s";

    static Measurement of(ClosedLoop.Result result, ResourceUsage usage) {
        var puts = (double) result.nanos().getTotalCount();
        var seconds = result.elapsedNanos() / 1e9;
        return new Measurement(
                puts / seconds,
                result.nanos().getValueAtPercentile(50) / 1e3,
                result.nanos().getValueAtPercentile(99) / 1e3,
                usage.cpuNanos() / 1e3 / puts,
                usage.allocatedBytes() / puts,
                usage.syncs() / seconds);
    }

    /// Reads the format of [#line].
    static Measurement parse(String line) {
        var results = List.of(line.split(" ")).stream().mapToDouble(Double::parseDouble).toArray();
        return new Measurement(
                results[0], results[1], results[2], results[3], results[4], results[5]);
    }

    String line() {
        return String.join(
                " ",
                DoubleStream.of(
                                putsPerSecond,
                                p50Micros,
                                p99Micros,
                                cpuMicros,
                                bytes,
                                syncsPerSecond)
                        .mapToObj(Double::toString)
                        .toList());
    }

    /// A table row under [#HEADING]: the median of each column.
    static String row(List<Measurement> turns) {
        var sorted = turns.stream().mapToDouble(Measurement::putsPerSecond).sorted().toArray();
        return "%,.0f | %,.0f..%,.0f | %,.0f | %,.0f | %.2f | %s | %s"
                .formatted(
                        median(turns, Measurement::putsPerSecond),
                        sorted[0],
                        sorted[sorted.length - 1],
                        median(turns, Measurement::p50Micros),
                        median(turns, Measurement::p99Micros),
                        median(turns, Measurement::cpuMicros),
                        ifKnown(median(turns, Measurement::bytes)),
                        ifKnown(median(turns, Measurement::syncsPerSecond)));
    }

    private static String ifKnown(double metric) {
        return metric < 0 ? "?" : "%,.0f".formatted(metric);
    }

    static double median(List<Measurement> turns, ToDoubleFunction<Measurement> metric) {
        var sorted = turns.stream().mapToDouble(metric).sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
