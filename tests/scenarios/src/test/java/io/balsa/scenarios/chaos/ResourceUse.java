package io.balsa.scenarios.chaos;

import io.balsa.scenarios.LiveHeap;
import io.balsa.scenarios.MemberProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The memory and the file descriptors of processes over time, which must level off.
final class ResourceUse {
    /// A process with fewer has not lived long enough to tell.
    private static final int SAMPLES_MIN = 40;

    private static final double GROWTH_MAX = 1.2;

    private final Map<String, List<Long>> samples = new TreeMap<>();

    void sample(MemberProcess member) throws IOException {
        member.requireRunning();
        var process = Path.of("/proc", "" + member.pid());
        var name = " of member %d, process %d".formatted(member.id(), member.pid());
        for (var line : Files.readAllLines(process.resolve("status"))) {
            if (line.startsWith("RssAnon:")) {
                add("MiB" + name, Long.parseLong(line.replaceAll("\\D", "")) >> 10);
            }
        }
        try (var descriptors = Files.list(process.resolve("fd"))) {
            add("descriptors" + name, descriptors.count());
        }
        // Without a full collection, a small heap doubles and halves for minutes at a time.
        var _ = LiveHeap.of(member);
    }

    private void add(String what, long value) {
        samples.computeIfAbsent(what, _ -> new ArrayList<>()).add(value);
    }

    /// Compares the last quarter of each long life with its second, which follows the warm-up.
    List<String> violations() {
        var violations = new ArrayList<String>();
        samples.forEach((what, values) -> {
            if (values.size() >= SAMPLES_MIN) {
                var medians =
                        List.of(
                                median(values, 0),
                                median(values, 1),
                                median(values, 2),
                                median(values, 3));
                var line = "%s, by quarters: %s".formatted(what, medians);
                System.out.println(line);
                if (medians.getLast() > GROWTH_MAX * medians.get(1)) {
                    violations.add(line);
                }
            }
        });
        return violations;
    }

    /// Whether any process has lived long enough to tell.
    boolean isConclusive() {
        return samples.values().stream().anyMatch(values -> values.size() >= SAMPLES_MIN);
    }

    private static long median(List<Long> values, int quarter) {
        var part = values.subList(quarter * values.size() / 4, (quarter + 1) * values.size() / 4);
        return part.stream().sorted().toList().get(part.size() / 2);
    }
}
