package io.balsa.benchmarks.group;

import static java.util.Comparator.comparingDouble;

import io.balsa.base.disk.FileDisk;
import io.balsa.benchmarks.group.GroupMain.Turn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// Measures many Raft groups on three processes: what idle groups cost, how long a start and a
/// failover take, and the throughput of writes that are spread over the groups.
///
/// Arguments, all optional: `idle=` numbers of idle groups, `contenders=` as `NAME:GROUPS`,
/// `clients=` writes in flight, `value=` bytes, `rounds=`, `seconds=` per turn, `warmup=` seconds,
/// `settle=` seconds before and of the idle measurement, `directory=` for data, `java=` JVM
/// options, `path.NAME=` a contender's own class path. `benchmarks/run` sets these arguments.
public final class ManyGroups {
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "idle", "100;10000",
                    "contenders", "member:1;host:100;host:1000",
                    "clients", "1024",
                    "value", "256",
                    "rounds", "3",
                    "seconds", "3",
                    "warmup", "30",
                    "settle", "10",
                    "directory", "target",
                    "java", "-Xmx1g --enable-native-access=ALL-UNNAMED");

    private final Arguments arguments;
    private final Path data;

    private ManyGroups(Arguments arguments, Path data) {
        this.arguments = arguments;
        this.data = data;
    }

    public static void main(String[] words) throws IOException, InterruptedException {
        var arguments = Arguments.parse(words, DEFAULTS);
        var data = Files.createTempDirectory(Path.of(arguments.text("directory")), "hosts-");
        System.out.printf(
                "Java %s, %d cores, three processes with %s%n",
                Runtime.version(),
                Runtime.getRuntime().availableProcessors(),
                arguments.text("java"));
        try {
            var benchmark = new ManyGroups(arguments, data);
            benchmark.measureIdleGroups();
            benchmark.compareWrites();
        } finally {
            FileDisk.deleteDirectory(data);
        }
    }

    private HostCluster cluster(String contender, int groups) throws IOException {
        var java = GroupProcess.java(arguments.text("java"), arguments.classPath(contender));
        return new HostCluster(contender, groups, java, Files.createTempDirectory(data, contender));
    }

    // ---- Idle groups, start and failover ----

    private void measureIdleGroups() throws IOException, InterruptedException {
        for (var groups : arguments.list("idle")) {
            try (var cluster = cluster("host", Integer.parseInt(groups))) {
                System.out.printf("%n%,d groups%n", cluster.groups());
                time("first start, until all have a leader", cluster::start);
                time("a write to every group", cluster::writeToEveryGroup);
                measureIdleUsage(cluster);
                measureFailover(cluster);
                cluster.killAll();
                time("restart, until all have a leader", cluster::start);
            }
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private static void time(String what, Step step) throws IOException, InterruptedException {
        var begin = System.nanoTime();
        step.run();
        System.out.printf("- %s: %.1f s%n", what, (System.nanoTime() - begin) / 1e9);
    }

    private void measureIdleUsage(HostCluster cluster) throws IOException, InterruptedException {
        var period = Duration.ofNanos(arguments.nanos("settle"));
        TimeUnit.NANOSECONDS.sleep(period.toNanos());
        var before = cluster.requestAll("cpu");
        TimeUnit.NANOSECONDS.sleep(period.toNanos());
        var after = cluster.requestAll("cpu");
        var cpuNanos = 0L;
        for (var i = 0; i < after.size(); i++) {
            cpuNanos = Math.max(cpuNanos, after.get(i).getFirst() - before.get(i).getFirst());
        }
        var resources = cluster.requestAll("resources");
        System.out.printf(
                "- idle, the most of any process: %.1f %% of a core, %,.0f MB of heap"
                        + " (%,.1f KB per group), %d threads, %d open files%n",
                100.0 * cpuNanos / period.toNanos(),
                max(resources, 0) / 1e6,
                max(resources, 0) / 1e3 / cluster.groups(),
                max(resources, 1),
                max(resources, 2));
    }

    private static void measureFailover(HostCluster cluster)
            throws IOException, InterruptedException {
        var leaders = cluster.awaitLeaders();
        var most = Collections.max(leaders);
        time(
                "kill -9 of a host with %,d leaders, until all have applied a write"
                        .formatted(most),
                () -> {
                    cluster.kill(leaders.indexOf(most));
                    cluster.writeToEveryGroup();
                });
    }

    // ---- Writes ----

    /// The contenders take turns, so that background noise affects all of them.
    private void compareWrites() throws IOException, InterruptedException {
        System.out.println();
        var results = new LinkedHashMap<HostCluster, List<Throughput>>();
        try {
            for (var contender : arguments.list("contenders")) {
                var nameAndGroups = contender.split(":", 2);
                var cluster = cluster(nameAndGroups[0], Integer.parseInt(nameAndGroups[1]));
                results.put(cluster, new ArrayList<>());
                time("start of " + contender, cluster::start);
                cluster.load(turn("warmup"));
            }
            for (var round = 0; round < arguments.number("rounds"); round++) {
                for (var each : results.entrySet()) {
                    each.getValue().add(Throughput.of(each.getKey().load(turn("seconds"))));
                }
            }
        } finally {
            results.keySet().forEach(HostCluster::close);
        }
        if (!results.isEmpty()) {
            print(results);
        }
    }

    private Turn turn(String seconds) {
        return new Turn(
                arguments.number("clients"), arguments.nanos(seconds), arguments.number("value"));
    }

    /// Each row is a contender's round with the median throughput.
    private void print(SequencedMap<HostCluster, List<Throughput>> results) {
        System.out.printf(
                "%n%s writes in flight, values of %s bytes%n%n| contender | groups | writes/s"
                        + " | min..max | p99 ms | CPU/write µs | ratio to the first |%n|%s%n",
                arguments.text("clients"), arguments.text("value"), "---|".repeat(7));
        results.values().forEach(rounds -> rounds.sort(comparingDouble(Throughput::perSecond)));
        var first = median(results.firstEntry().getValue());
        results.forEach((cluster, rounds) ->
                System.out.printf(
                        "| %s | %,d | %,.0f | %,.0f..%,.0f | %.1f | %.1f | %.2f |%n",
                        cluster.contender(),
                        cluster.groups(),
                        median(rounds).perSecond(),
                        rounds.getFirst().perSecond(),
                        rounds.getLast().perSecond(),
                        median(rounds).p99Nanos() / 1e6,
                        median(rounds).cpuNanos() / 1e3,
                        median(rounds).perSecond() / first.perSecond()));
    }

    private static Throughput median(List<Throughput> sorted) {
        return sorted.get(sorted.size() / 2);
    }

    private static long max(List<List<Long>> responses, int column) {
        return responses.stream().mapToLong(numbers -> numbers.get(column)).max().orElseThrow();
    }

    private static double sum(List<List<Long>> responses, int column) {
        return (double) responses.stream().mapToLong(numbers -> numbers.get(column)).sum();
    }

    /// One round.
    ///
    /// @param p99Nanos the highest of any process
    /// @param cpuNanos of all three processes, per write
    private record Throughput(double perSecond, long p99Nanos, double cpuNanos) {
        static Throughput of(List<List<Long>> responses) {
            var writes = sum(responses, 0);
            return new Throughput(
                    writes * 1e9 / max(responses, 1),
                    max(responses, 2),
                    sum(responses, 3) / writes);
        }
    }
}
