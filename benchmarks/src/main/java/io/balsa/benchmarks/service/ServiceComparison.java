package io.balsa.benchmarks.service;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares running servers: event delivery to many watches on one prefix and on separate prefixes,
/// the memory of idle watches, lease renewals, and paginated lists.
public final class ServiceComparison {
    /// The page size that Kubernetes uses.
    private static final int PAGE_SIZE = 500;

    /// Puts per transaction. With single puts, the RPC costs more than the event.
    private static final int PUTS_PER_TXN = 10;

    private static final int LISTED_BYTES = 1_000;

    private final Map<String, Integer> options;

    private ServiceComparison(Map<String, Integer> options) {
        this.options = options;
    }

    /// Prints one line per round and server.
    ///
    /// @param arguments servers such as `etcd=127.0.0.1:2379@4711`, where 4711 is the process ID,
    ///   and options as `name=value`; see `benchmarks/run services --help`
    public static void main(String[] arguments) throws Exception {
        var options =
                new TreeMap<>(
                        Map.of(
                                "watches", 1_000, "streams", 10, "idle", 100_000, "leases", 10_000,
                                "listed", 10_000, "writes", 64, "seconds", 5, "rounds", 3, "warmup",
                                60));
        Stream.of(arguments)
                .filter(argument -> !argument.contains("@"))
                .map(argument -> argument.split("=", 2))
                .forEach(words -> options.put(words[0], Integer.valueOf(words[1])));
        var servers =
                Arrays.stream(arguments)
                        .filter(argument -> argument.contains("@"))
                        .map(RunningServer::new)
                        .toList();
        var comparison = new ServiceComparison(options);
        comparison.idle(servers);
        comparison.events("separate prefixes", servers, true, 1);
        comparison.events("one prefix", servers, false, 1);
        comparison.renewals(servers);
        comparison.lists(servers);
        // Last, because its many writes leave the servers with background work.
        comparison.events("separate, txn of " + PUTS_PER_TXN, servers, true, PUTS_PER_TXN);

        servers.forEach(RunningServer::close);
        System.exit(0);
    }

    private int option(String name) {
        return options.getOrDefault(name, 0);
    }

    /// @param keysPerRequest 1 for single puts, more for transactions
    private void events(
            String what,
            List<RunningServer> servers,
            boolean hasSeparatePrefixes,
            int keysPerRequest)
            throws Exception {
        var watched =
                hasSeparatePrefixes
                        ? keys("each/", option("watches")).stream().map(key -> key + "/").toList()
                        : Collections.nCopies(option("watches"), "one/");
        var written = watched.stream().distinct().map(prefix -> prefix + "key").toList();
        var load = new Load(written, keysPerRequest, watched.size() / written.size());
        for (var server : servers) {
            server.watch(watched, option("streams"));
            var duration = hasSeparatePrefixes && keysPerRequest == 1 ? "warmup" : "seconds";
            write(server, load, option(duration));
            server.cancelWatches();
        }
        for (var round = 0; round < option("rounds"); round++) {
            for (var server : servers) {
                server.watch(watched, option("streams"));
                var cpu = server.cpuSeconds();
                var start = System.nanoTime();
                var writes = write(server, load, option("seconds"));
                var seconds = (System.nanoTime() - start) / 1e9;
                var events = writes * load.eventsPerWrite;
                System.out.printf(
                        "%-10s %d watches, %-20s %,9.0f writes/s %,11.0f events/s %8.2f"
                                + " µs CPU per event%n",
                        server.name(),
                        watched.size(),
                        what,
                        writes / seconds,
                        events / seconds,
                        (server.cpuSeconds() - cpu) * 1e6 / events);
                server.cancelWatches();
            }
        }
    }

    private record Load(List<String> keys, int keysPerRequest, int eventsPerWrite) {}

    /// Writes for the given time, waits for all events, and returns the number of writes.
    private long write(RunningServer server, Load load, int seconds) throws InterruptedException {
        var before = server.events();
        var writes =
                server.write(
                        load.keys,
                        load.keysPerRequest,
                        option("writes"),
                        TimeUnit.SECONDS.toNanos(seconds));
        while (server.events() < before + writes * load.eventsPerWrite) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
        return writes;
    }

    private void idle(List<RunningServer> servers) throws Exception {
        for (var server : servers) {
            var before = server.heapBytes();
            server.watch(keys("idle/", option("idle")), option("streams"));
            System.out.printf(
                    "%-10s %,d idle watches: %,d bytes of heap each%n",
                    server.name(), option("idle"), (server.heapBytes() - before) / option("idle"));
            server.cancelWatches();
        }
    }

    private void renewals(List<RunningServer> servers) throws Exception {
        var leases = option("leases");
        for (var server : servers) {
            server.grant(leases);
        }
        for (var round = 0; round < option("rounds"); round++) {
            for (var server : servers) {
                measure(server, "renewals", "lease", leases, () -> server.renew(leases));
            }
        }
    }

    private void lists(List<RunningServer> servers) throws Exception {
        var listed = option("listed");
        for (var server : servers) {
            server.fill(keys("listed/", listed), LISTED_BYTES);
        }
        for (var round = 0; round < option("rounds"); round++) {
            for (var server : servers) {
                measure(
                        server,
                        "lists of %,d keys".formatted(listed),
                        "list",
                        1,
                        () -> {
                            if (server.list("listed/", PAGE_SIZE) != listed) {
                                throw new IllegalStateException("the list is incomplete");
                            }
                        });
            }
        }
    }

    /// The operation to measure.
    private interface Work {
        void run() throws Exception;
    }

    /// Repeats `work`, each run of which counts as `times` operations.
    private void measure(RunningServer server, String what, String each, int times, Work work)
            throws Exception {
        var cpu = server.cpuSeconds();
        var start = System.nanoTime();
        var end = start + TimeUnit.SECONDS.toNanos(option("seconds"));
        var count = 0L;
        while (System.nanoTime() < end) {
            work.run();
            count += times;
        }
        System.out.printf(
                "%-10s %-22s %,11.0f/s %,11.2f µs CPU per %s%n",
                server.name(),
                what,
                count / ((System.nanoTime() - start) / 1e9),
                (server.cpuSeconds() - cpu) * 1e6 / count,
                each);
    }

    private static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }
}
