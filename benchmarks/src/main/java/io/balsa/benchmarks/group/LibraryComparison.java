package io.balsa.benchmarks.group;

import static java.util.Objects.requireNonNull;

import io.balsa.benchmarks.group.GroupMain.Turn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares three-member Raft groups under a closed-loop load on the leader. Contenders take turns
/// within one run, so that background noise affects all of them. Each result is the median of a
/// contender's turns, and each row ends with its throughput relative to the first contender. The
/// last table has the per-round ratios of Balsa to each of the others.
///
/// Arguments, all optional: `contenders=` names, `clients=` numbers of clients, `value=` bytes (0:
/// an empty command without a key), `rounds=`, `seconds=` per turn, `warmup=` seconds, `directory=`
/// for data, `java=` JVM options of each process, `path.NAME=` a contender's own class path,
/// `program.NAME=` the executable of a non-Java contender. A name may end in `@` and a label, to
/// compare two builds of one contender. `benchmarks/run` sets these arguments.
public final class LibraryComparison {
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "contenders", "balsa;bare",
                    "clients", "1;16;64;256;1024",
                    "value", "256",
                    "rounds", "3",
                    "seconds", "3",
                    "warmup", "30",
                    "directory", "target",
                    "java", "-Xmx2g --enable-native-access=ALL-UNNAMED");

    private static final int WARM_UP_PASSES = 2;
    private static final String PATH = "path.";
    private static final String PROGRAM = "program.";

    private final Map<String, String> options;
    private final List<GroupProcess> contenders = new ArrayList<>();

    private LibraryComparison(Map<String, String> options) {
        this.options = options;
    }

    public static void main(String[] words) throws IOException {
        var comparison = new LibraryComparison(options(words));
        var data = Files.createTempDirectory(Path.of(comparison.text("directory")), "groups-");
        try {
            comparison.run(data);
        } finally {
            for (var contender : comparison.contenders) {
                contender.close();
            }
            delete(data);
        }
    }

    private void run(Path data) throws IOException {
        System.out.printf(
                "Java %s, %d cores, JVM options %s, values of %s bytes, %s rounds" + " of %s s%n",
                Runtime.version(),
                Runtime.getRuntime().availableProcessors(),
                text("java"),
                text("value"),
                text("rounds"),
                text("seconds"));
        for (var name : list("contenders")) {
            var contender = start(name, data);
            contenders.add(contender);
            System.out.println("- " + name + ": " + contender.setUp());
        }
        for (var contender : contenders) {
            warmUp(contender);
        }
        System.out.printf(
                "%n| clients | contender | %s | ratio |%n|%s%n",
                Measurement.HEADING, "---|".repeat(10));
        var ratios = new ArrayList<String>();
        for (var clients : list("clients")) {
            ratios.add(compare(Integer.parseInt(clients)));
        }
        System.out.printf(
                "%n| clients | ratio | %s |%n|%s%n%s%n",
                Ratios.HEADING, "---|".repeat(5), String.join("\n", ratios));
    }

    private GroupProcess start(String name, Path data) throws IOException {
        var program = options.get(PROGRAM + name);
        if (program != null) {
            return GroupProcess.start(name, List.of(program));
        }
        var directory = Files.createDirectory(data.resolve(name));
        var path = options.getOrDefault(PATH + name, classPath());
        return GroupProcess.startJava(name, directory, text("java"), path);
    }

    /// Runs each load twice, because a change of load triggers recompilation.
    private void warmUp(GroupProcess contender) throws IOException {
        var loads = list("clients");
        var nanos = nanos("warmup") / WARM_UP_PASSES / loads.size();
        for (var pass = 0; pass < WARM_UP_PASSES; pass++) {
            for (var clients : loads) {
                contender.take(new Turn(Integer.parseInt(clients), nanos, valueBytes()));
            }
        }
    }

    /// The class path of this process. In tests, the system property is a jar that only refers to
    /// it.
    private static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }

    /// Prints the results of each contender, and returns the rows of ratios.
    private String compare(int clients) throws IOException {
        var results = new LinkedHashMap<String, List<Measurement>>();
        for (var round = 0; round < Integer.parseInt(text("rounds")); round++) {
            for (var contender : contenders) {
                results.computeIfAbsent(contender.name(), _ -> new ArrayList<>())
                        .add(contender.take(new Turn(clients, nanos("seconds"), valueBytes())));
            }
        }
        var first = requireNonNull(results.get(contenders.getFirst().name()));
        results.forEach((name, turns) ->
                System.out.printf(
                        "| %d | %s | %s | %.2f |%n",
                        clients, name, Measurement.row(turns), ratio(turns, first)));
        return Ratios.rows(clients, list("contenders"), results);
    }

    private static double ratio(List<Measurement> turns, List<Measurement> first) {
        return Measurement.median(turns, Measurement::putsPerSecond)
                / Measurement.median(first, Measurement::putsPerSecond);
    }

    private long nanos(String seconds) {
        return (long) (Double.parseDouble(text(seconds)) * 1e9);
    }

    private int valueBytes() {
        return Integer.parseInt(text("value"));
    }

    private List<String> list(String name) {
        return List.of(text(name).split(";", -1));
    }

    private String text(String name) {
        return requireNonNull(options.get(name));
    }

    private static Map<String, String> options(String[] words) {
        var options = new LinkedHashMap<>(DEFAULTS);
        for (var word : words) {
            var nameAndValue = word.split("=", 2);
            if (nameAndValue[0].startsWith(PATH) || nameAndValue[0].startsWith(PROGRAM)) {
                options.put(nameAndValue[0], nameAndValue[nameAndValue.length - 1]);
            } else if (options.replace(nameAndValue[0], nameAndValue[nameAndValue.length - 1])
                    == null) {
                throw new IllegalArgumentException(
                        "unknown option %s; choose from %s".formatted(word, options.keySet()));
            }
        }
        return options;
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
