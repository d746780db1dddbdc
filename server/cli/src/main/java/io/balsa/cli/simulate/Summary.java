package io.balsa.cli.simulate;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.Table;
import io.balsa.raft.testkit.simulation.Coverage;

import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the seeds have injected and checked.
record Summary(long firstSeed, long passed, Coverage coverage, Duration elapsed) {
    private static final String FAULT = "fault ";

    /// One line for seeds that may still be running.
    static String progress(long passed, Coverage coverage, Duration elapsed) {
        var faults = section(coverage, FAULT).values().stream().mapToLong(Long::longValue).sum();
        return String.format(
                Locale.ROOT,
                "seeds passed: %,d; faults: %,d; calls: %,d; %,d s of virtual time in %,d s",
                passed,
                faults,
                coverage.of("calls"),
                MILLISECONDS.toSeconds(coverage.of("simulated milliseconds")),
                elapsed.toSeconds());
    }

    String text() {
        return String.join(
                "\n",
                table("fault", "injected", FAULT),
                table("workload", "seeds", "workload "),
                table("property", "seeds checked", "property "),
                "First seed: %d; %s.\n".formatted(firstSeed, progress(passed, coverage, elapsed)));
    }

    ObjectNode json() {
        var json = Json.object().put("first_seed", firstSeed).put("passed", passed);
        json.put("elapsed_ms", elapsed.toMillis());
        section(coverage, FAULT).forEach(json.putObject("faults")::put);
        section(coverage, "workload ").forEach(json.putObject("workloads")::put);
        section(coverage, "property ").forEach(json.putObject("properties")::put);
        return json;
    }

    private String table(String name, String unit, String prefix) {
        var table = new Table(name, unit);
        section(coverage, prefix)
                .forEach(
                        (what, count) -> table.row(what, String.format(Locale.ROOT, "%,d", count)));
        return table.text();
    }

    private static SortedMap<String, Long> section(Coverage coverage, String prefix) {
        var section = new TreeMap<String, Long>();
        coverage.counts()
                .forEach((what, count) -> {
                    if (what.startsWith(prefix)) {
                        section.put(what.substring(prefix.length()), count);
                    }
                });
        return section;
    }
}
