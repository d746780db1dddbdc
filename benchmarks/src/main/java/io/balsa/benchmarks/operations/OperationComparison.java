package io.balsa.benchmarks.operations;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Times each operation on a cluster of Balsa and on one of etcd, and prints the medians.
public final class OperationComparison {
    private static final int RUNS_MIN = 3;
    private static final int FEW_KEYS = 10;
    private static final int WARM_UP_KEYS = 1_000;
    private static final String COMMAND_LINE = "command line";

    private final Map<String, String> options;
    private final Cluster balsa;
    private final Cluster etcd;
    private final CommandLine commands;

    private OperationComparison(Map<String, String> options) {
        this.options = options;
        this.balsa = new Cluster(List.of(option("balsa").split(",", -1)));
        this.etcd = new Cluster(List.of(option("etcd").split(",", -1)));
        this.commands = new CommandLine(option("command"), Path.of(option("scratch")));
    }

    /// Prints a line for each operation and interface.
    ///
    /// @param arguments as `name=value`; see `benchmarks/commands/operations.sh`
    public static void main(String[] arguments) {
        var comparison =
                new OperationComparison(
                        Stream.of(arguments)
                                .map(argument -> argument.split("=", 2))
                                .collect(Collectors.toMap(words -> words[0], words -> words[1])));
        try (var _ = comparison.balsa;
                var _ = comparison.etcd) {
            comparison.run();
        }
    }

    private String option(String name) {
        return requireNonNull(options.get(name), name);
    }

    /// Snapshots come first, because their size depends on all that was written before.
    private void run() {
        var keys = Integer.parseInt(option("keys"));
        System.out.println("| Operation | Interface | Balsa, ms | etcd, ms | Ratio |");
        compareCopies(FEW_KEYS, 0);
        compareCopies(10 * keys, FEW_KEYS);
        timeExportAndImport(FEW_KEYS);
        timeExportAndImport(keys);
        warmUp(balsa);
        Workloads.onKeys(keys).forEach(this::compare);
        balsa.requireLogins(Workloads.ROOT);
        etcd.requireLogins(Workloads.ROOT);
        Workloads.logins().forEach(this::compare);
    }

    /// Compiles the path that all requests share, as ordinary traffic would have.
    private void warmUp(Cluster cluster) {
        for (var end = deadline("warmup"); System.nanoTime() < end; ) {
            var prefix = cluster.newPrefix();
            var last = cluster.fill(prefix, WARM_UP_KEYS, 1, 0).getMax();
            cluster.untimed().deletePrefix(prefix);
            cluster.untimed().compact(last);
        }
    }

    /// @param option one that is in seconds
    private long deadline(String option) {
        return System.nanoTime() + (long) (Double.parseDouble(option(option)) * 1e9);
    }

    /// Snapshots and restores.
    private void compareCopies(int keys, int existingKeys) {
        for (var cluster : List.of(balsa, etcd)) {
            cluster.fill(cluster.newPrefix(), keys - existingKeys, Workloads.KEYS_PER_FILL, 0);
        }
        compare(Workloads.snapshot(keys));
        var name = "restore " + Workloads.count(keys, "key");
        if (isWanted(name)) {
            print(
                    name,
                    COMMAND_LINE,
                    commands.restoring(balsa, option("command"), "restore"),
                    commands.restoring(etcd, option("etcdutl"), "snapshot", "restore"));
        }
    }

    /// etcd has no such commands.
    private void timeExportAndImport(int keys) {
        var prefix = balsa.newPrefix();
        balsa.fill(prefix, keys, Workloads.KEYS_PER_FILL, 0);
        var size = Workloads.count(keys, "key");
        printAlone("export " + size, () -> commands.exporting(balsa, prefix));
        printAlone("import " + size, () -> commands.importing(balsa, prefix));
    }

    private void printAlone(String name, Supplier<Supplier<Runnable>> setUp) {
        if (isWanted(name)) {
            var millis = medianMillis(setUp.get());
            System.out.printf(Locale.ROOT, "| %s | %s | %.2f | | |%n", name, COMMAND_LINE, millis);
        }
    }

    private void compare(Workload workload) {
        if (isWanted(workload.name())) {
            var onBalsa = workload.setUp().apply(balsa);
            var onEtcd = workload.setUp().apply(etcd);
            for (var api : balsa.apis().keySet()) {
                print(
                        workload.name(),
                        api,
                        through(balsa, api, onBalsa),
                        through(etcd, api, onEtcd));
            }
        }
    }

    private boolean isWanted(String name) {
        return Stream.of(option("only").split(",", -1)).anyMatch(name::contains);
    }

    private static Supplier<Runnable> through(
            Cluster cluster, String name, Supplier<Consumer<Api>> runs) {
        var api = requireNonNull(cluster.apis().get(name));
        return () -> {
            var run = runs.get();
            return () -> run.accept(api);
        };
    }

    private void print(
            String operation, String api, Supplier<Runnable> onBalsa, Supplier<Runnable> onEtcd) {
        var ofBalsa = medianMillis(onBalsa);
        var ofEtcd = medianMillis(onEtcd);
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %.2f | %.2f | %.2f |%n",
                operation,
                api,
                ofBalsa,
                ofEtcd,
                ofBalsa / ofEtcd);
    }

    /// The first third of the runs is a warm-up.
    private double medianMillis(Supplier<Runnable> runs) {
        var end = deadline("seconds");
        var millis = new ArrayList<Double>();
        while (millis.size() <= RUNS_MIN || System.nanoTime() < end) {
            var run = runs.get();
            var start = System.nanoTime();
            run.run();
            millis.add((System.nanoTime() - start) / 1e6);
        }
        var warm = millis.stream().skip(millis.size() / 3).sorted().toList();
        return warm.get(warm.size() / 2);
    }
}
