package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.network.FaultProxy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

class KeyWatchIT {
    private static final WatchQuery KEY = WatchQuery.of(KeyRange.of(Bytes.of("k")));

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    private final List<Long> shown = new ArrayList<>();

    private synchronized void add(KeyChanges changes) {
        changes.changes().forEach(change -> shown.add(change.current().modRevision()));
    }

    private synchronized int count() {
        return shown.size();
    }

    @Test
    void deliversEachChangeOnceAcrossAFailover() throws Exception {
        var servers = cluster.three();
        var client = cluster.client(servers);
        var first = client.keys().put("k", "1").origin().revision();
        try (var watch = client.asyncKeys().watch(KEY.from(first), this::add)) {
            LiveCluster.await(() -> count() == 1);
            servers.getFirst().close();
            client.keys().put("k", "2");
            client.keys().put("k", "3");
            LiveCluster.await(() -> count() == 3);
            assertThat(watch.end()).isNotDone();
        }
        assertThat(shown).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void logsInAgainWhenItsTokenIsInvalidated() throws Exception {
        var server = cluster.alone();
        var root = new ClientOptions.Login("root", "secret");
        var users = cluster.client(List.of(server)).asyncUsers();
        users.add(root).join();
        users.addRole("root").join();
        users.grantRole("root", "root").join();
        users.enable().join();
        var proxy = cluster.keep(new FaultProxy());
        proxy.forwardTo(server.clientAddress().port());
        var writer = clientOf(root, server.clientAddress().port());
        var first = writer.keys().put("k", "1").origin().revision();
        var watch = clientOf(root, proxy.port()).asyncKeys().watch(KEY.from(first), this::add);
        LiveCluster.await(() -> count() == 1);

        proxy.cut();
        writer.asyncUsers()
                .changePassword(root)
                .join(); // This invalidates all of the user's tokens.
        writer.keys().put("k", "2");
        proxy.heal();

        LiveCluster.await(() -> count() == 2 || watch.end().isDone());
        assertThat(watch.end()).isNotDone();
    }

    private BalsaClient clientOf(ClientOptions.Login login, int port) {
        return cluster.client(
                ClientOptions.of("127.0.0.1:" + port)
                        .withTimeout(LiveCluster.TIMEOUT)
                        .withLogin(login));
    }

    @Test
    void endsWhenItIsClosedOrItsClientIs() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var closed = client.asyncKeys().watch(KEY, this::add);
        var open = client.asyncKeys().watch(KEY, this::add);
        closed.close();
        assertThat(closed.end().get(60, TimeUnit.SECONDS)).isNull();

        client.close();
        assertThat(failure(open.end()).reason()).isEqualTo(FailureReason.CLOSED);
    }

    @Test
    void canStillBeUsedWhenItsClientIsClosed() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var fromFirst = KEY.from(client.keys().put("k", "1").origin().revision());
        var closed = new CompletableFuture<Void>();
        var watch =
                client.asyncKeys()
                        .watch(
                                fromFirst,
                                changes -> {
                                    add(changes);
                                    closed.join();
                                });
        LiveCluster.await(() -> count() == 1);

        client.close();
        watch.requestProgress();
        closed.complete(null);

        assertThat(failure(watch.end()).reason()).isEqualTo(FailureReason.CLOSED);
        watch.close();
    }

    @Test
    void failsOnACompactedRevisionOrAnEmptyRange() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var last = 0L;
        for (var i = 0; i < 3; i++) {
            last = client.keys().put("k", "" + i).origin().revision();
        }
        var _ = client.asyncKeys().compact(last).get(60, TimeUnit.SECONDS);
        var keys = new KeyRange(Bytes.of("b"), Bytes.of("a"));

        var compacted = client.asyncKeys().watch(KEY.from(last - 1), this::add);
        var empty = client.asyncKeys().watch(WatchQuery.of(keys), this::add);

        assertThat(failure(compacted.end()).reason()).isEqualTo(FailureReason.COMPACTED);
        assertThat(failure(empty.end())).hasMessageEndingWith("mvcc: watcher range is empty");
    }

    private static CallFailure failure(CompletableFuture<Void> end) {
        return (CallFailure)
                end.orTimeout(60, TimeUnit.SECONDS)
                        .handle((_, failure) -> failure)
                        .thenApply(failure ->
                                failure instanceof CompletionException wrapped
                                        ? wrapped.getCause()
                                        : failure)
                        .join();
    }
}
