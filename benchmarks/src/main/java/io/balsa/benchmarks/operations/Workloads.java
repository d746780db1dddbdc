package io.balsa.benchmarks.operations;

import static java.io.OutputStream.nullOutputStream;

import io.balsa.client.ClientOptions.Login;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// The operations that every interface has, each at a small and a large size.
final class Workloads {
    static final Login ROOT = new Login("root", "the benchmark's password");

    /// Below etcd's limit for the operations of a transaction.
    static final int KEYS_PER_FILL = 100;

    private static final int CONTENDERS = 16;

    private Workloads() {}

    /// Those that leave the others possible.
    ///
    /// @param keys the large size
    static List<Workload> onKeys(int keys) {
        return List.of(
                deleteKey(),
                deletePrefix(keys),
                nested("nested transaction of 1 put", 1, 1, Cluster.VALUE_BYTES),
                nested("nested transaction of 96 puts of 4 KiB", 8, 12, 4 << 10),
                Workload.repeating("grant and revoke a lease", _ -> api -> api.revoke(api.grant())),
                revoke(keys),
                leaseKeys(1),
                leaseKeys(keys),
                contended("lock", 1, Api::lock),
                contended("lock", CONTENDERS, Api::lock),
                contended("election", 1, Api::lead),
                contended("election", CONTENDERS, Api::lead),
                catchUp(10),
                catchUp(keys),
                compact(1),
                compact(keys));
    }

    /// They need [Cluster#requireLogins].
    static List<Workload> logins() {
        BiConsumer<Api, String> logIn = (api, _) -> api.logIn(ROOT.user(), ROOT.password());
        return List.of(contended("login", 1, logIn), contended("login", CONTENDERS, logIn));
    }

    /// Of all that the cluster has.
    static Workload snapshot(int keys) {
        return Workload.repeating(
                "snapshot of " + count(keys, "key"),
                _ ->
                        api ->
                                expect(
                                        api.snapshot(nullOutputStream())
                                                > (long) keys * Cluster.VALUE_BYTES));
    }

    private static Workload deleteKey() {
        return Workload.consuming(
                "delete 1 key",
                cluster -> {
                    var prefix = cluster.newPrefix();
                    cluster.fill(prefix, 1, 1, 0);
                    return api -> expect(api.deleteKey(Cluster.key(prefix, 0)) == 1);
                });
    }

    private static Workload deletePrefix(int keys) {
        return Workload.consuming(
                "delete " + count(keys, "key"),
                cluster -> {
                    var prefix = cluster.newPrefix();
                    cluster.fill(prefix, keys, KEYS_PER_FILL, 0);
                    return api -> expect(api.deletePrefix(prefix) == keys);
                });
    }

    private static Workload nested(String name, int inner, int puts, int valueBytes) {
        var value = "v".repeat(valueBytes);
        return Workload.repeating(
                name,
                cluster -> {
                    var prefix = cluster.newPrefix();
                    var groups =
                            IntStream.range(0, inner * puts)
                                    .mapToObj(number -> Cluster.key(prefix, number))
                                    .gather(Gatherers.windowFixed(puts))
                                    .toList();
                    return api -> api.commitNested(groups, value);
                });
    }

    private static Workload revoke(int keys) {
        return Workload.consuming(
                "revoke a lease of " + count(keys, "key"),
                cluster -> {
                    var lease = leaseOf(cluster, keys);
                    return api -> api.revoke(lease);
                });
    }

    private static Workload leaseKeys(int keys) {
        return Workload.repeating(
                "describe a lease of " + count(keys, "key"),
                cluster -> {
                    var lease = leaseOf(cluster, keys);
                    return api -> expect(api.keysOf(lease) == keys);
                });
    }

    private static long leaseOf(Cluster cluster, int keys) {
        var lease = cluster.untimed().grant();
        cluster.fill(cluster.newPrefix(), keys, KEYS_PER_FILL, lease);
        return lease;
    }

    /// All clients begin at once, and the time is that until the last has finished.
    private static Workload contended(String what, int clients, BiConsumer<Api, String> action) {
        return Workload.repeating(
                what + ", " + count(clients, "client"),
                cluster -> {
                    var name = cluster.newPrefix() + what;
                    return api -> atOnce(clients, () -> action.accept(api, name));
                });
    }

    private static void atOnce(int times, Runnable action) {
        IntStream.range(0, times)
                .mapToObj(_ -> CompletableFuture.runAsync(action, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static Workload catchUp(int revisions) {
        return Workload.repeating(
                "watch that is %s behind".formatted(count(revisions, "revision")),
                cluster -> {
                    var prefix = cluster.newPrefix();
                    var first = cluster.fill(prefix, revisions, 1, 0).getMin();
                    return api -> api.catchUp(prefix, first, revisions);
                });
    }

    /// The first run also compacts what other workloads have left, but that is a warm-up.
    private static Workload compact(int versions) {
        return new Workload(
                "compact " + count(versions, "version"),
                cluster -> {
                    var prefix = cluster.newPrefix();
                    return () -> {
                        var last = cluster.fill(prefix, versions, KEYS_PER_FILL, 0).getMax();
                        return api -> api.compact(last);
                    };
                });
    }

    static String count(int number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private static void expect(boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("an operation has returned a wrong result");
        }
    }
}
