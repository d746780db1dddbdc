package io.balsa.benchmarks.group;

import io.balsa.base.disk.FileDisk;
import io.balsa.benchmarks.group.GroupMain.Turn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Compares three-member Raft groups under a closed-loop load on the leader. Contenders take turns
/// within one run, so that background noise affects all of them. Each result is the median of a
/// contender's turns, and each row ends with its throughput relative to the first contender. The
/// last table has the per-round ratios of Balsa to each of the others.
///
/// Arguments, all optional: `contenders=` names, `clients=` numbers of clients, `value=` bytes (0:
/// an empty command without a key), `forks=` processes per contender, one after the other, because
/// the JIT compiler treats each differently, `rounds=` per fork, `seconds=` per turn, `warmup=`
/// seconds, `directory=` for data, `java=` JVM options of each process, `path.NAME=` a contender's
/// own class path, `program.NAME=` the executable of a non-Java contender. A name may end in `@`
/// and a label, to compare two builds of one contender. `benchmarks/run` sets these arguments.
public final class LibraryComparison {
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "contenders",
                    "balsa;bare",
                    "clients",
                    "1;16;64;256;1024",
                    "value",
                    "256",
                    "forks",
                    "1",
                    "rounds",
                    "3",
                    "seconds",
                    "3",
                    "warmup",
                    "30",
                    "directory",
                    "target",
                    "java",
                    "-Xmx2g --enable-native-access=ALL-UNNAMED");

    private static final int WARM_UP_PASSES = 2;

    private final Arguments arguments;

    /// By the number of clients, and then by contender.
    private final Map<Integer, SequencedMap<String, List<Measurement>>> turns =
            new LinkedHashMap<>();

    private LibraryComparison(Arguments arguments) {
        this.arguments = arguments;
    }

    public static void main(String[] words) throws IOException {
        new LibraryComparison(Arguments.parse(words, DEFAULTS)).run();
    }

    private void run() throws IOException {
        System.out.printf(
                "Java %s, %d cores, JVM options %s, values of %s bytes, %s forks"
                        + " of %s rounds of %s s%n",
                Runtime.version(),
                Runtime.getRuntime().availableProcessors(),
                arguments.text("java"),
                arguments.text("value"),
                arguments.text("forks"),
                arguments.text("rounds"),
                arguments.text("seconds"));
        for (var fork = 0; fork < arguments.number("forks"); fork++) {
            runFork();
        }
        print();
    }

    private void runFork() throws IOException {
        var data = Files.createTempDirectory(Path.of(arguments.text("directory")), "groups-");
        var contenders = new LinkedHashMap<String, GroupProcess>();
        try {
            for (var name : arguments.list("contenders")) {
                var contender = GroupProcess.launch(command(name, data));
                contenders.put(name, contender);
                System.out.println("- " + name + ": " + contender.receive());
                contender.receive(); // It has a leader.
            }
            for (var contender : contenders.values()) {
                warmUp(contender);
            }
            for (var clients : arguments.list("clients")) {
                takeTurns(contenders, Integer.parseInt(clients));
            }
        } finally {
            for (var contender : contenders.values()) {
                contender.close();
            }
            FileDisk.deleteDirectory(data);
        }
    }

    private List<String> command(String name, Path data) throws IOException {
        var program = arguments.values().get(Arguments.PROGRAM + name);
        if (program != null) {
            return List.of(program);
        }
        var command =
                new ArrayList<>(
                        GroupProcess.java(arguments.text("java"), arguments.classPath(name)));
        command.addAll(List.of(GroupMain.class.getName(), name.split("@", -1)[0]));
        command.add(Files.createDirectory(data.resolve(name)).toString());
        return List.copyOf(command);
    }

    /// Runs each load twice, because a change of load triggers recompilation.
    private void warmUp(GroupProcess contender) throws IOException {
        var loads = arguments.list("clients");
        var nanos = arguments.nanos("warmup") / WARM_UP_PASSES / loads.size();
        for (var pass = 0; pass < WARM_UP_PASSES; pass++) {
            for (var clients : loads) {
                take(contender, Integer.parseInt(clients), nanos);
            }
        }
    }

    /// Adds to the turns of earlier forks.
    private void takeTurns(Map<String, GroupProcess> contenders, int clients) throws IOException {
        var results = turns.computeIfAbsent(clients, _ -> new LinkedHashMap<>());
        for (var round = 0; round < arguments.number("rounds"); round++) {
            for (var contender : contenders.entrySet()) {
                results.computeIfAbsent(contender.getKey(), _ -> new ArrayList<>())
                        .add(take(contender.getValue(), clients, arguments.nanos("seconds")));
            }
        }
    }

    private void print() {
        System.out.printf(
                "%n| clients | contender | %s | ratio |%n|%s%n",
                Measurement.HEADING, "---|".repeat(10));
        turns.forEach(LibraryComparison::printRows);
        System.out.printf("%n| clients | ratio | %s |%n|%s%n", Ratios.HEADING, "---|".repeat(5));
        turns.forEach((clients, results) ->
                System.out.println(Ratios.rows(clients, arguments.list("contenders"), results)));
    }

    private static void printRows(int clients, SequencedMap<String, List<Measurement>> results) {
        var first = results.firstEntry().getValue();
        results.forEach((name, own) ->
                System.out.printf(
                        "| %d | %s | %s | %.2f |%n",
                        clients, name, Measurement.row(own), ratio(own, first)));
    }

    private static double ratio(List<Measurement> turns, List<Measurement> first) {
        return Measurement.median(turns, Measurement::putsPerSecond)
                / Measurement.median(first, Measurement::putsPerSecond);
    }

    private Measurement take(GroupProcess contender, int clients, long nanos) throws IOException {
        contender.send(new Turn(clients, nanos, arguments.number("value")).line());
        return Measurement.parse(contender.receive());
    }
}
