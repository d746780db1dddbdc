package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.raft.testkit.network.FaultProxy;
import io.balsa.server.Server;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

@Order(2) // Slow classes start first.
class LeasesIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    /// Long enough for an election on a busy machine.
    private static final Duration TTL = Duration.ofSeconds(12);

    private static final Duration SHORT = Duration.ofSeconds(4);

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    private final BlockingQueue<LeaseState> states = new LinkedBlockingQueue<>();

    @Test
    void grantsShowsAndRevokesLeases() throws Exception {
        var options =
                ClientOptions.of(LiveCluster.endpoint(cluster.alone()))
                        .withTimeout(LiveCluster.TIMEOUT);
        // The retry of a slow grant would leave a second lease.
        var client = cluster.client(options.withAttemptTimeout(LiveCluster.TIMEOUT));
        var leases = client.leases();
        var id = leases.grant(LONG).id();
        client.keys().put("a", "1", id);

        var lease = leases.status(id, true).orElseThrow();
        assertThat(lease.ttl()).isEqualTo(LONG);
        assertThat(lease.keys()).containsExactly(Bytes.of("a"));
        assertThat(leases.list()).containsExactly(id);

        leases.revoke(id);
        assertThat(client.keys().text("a")).isEmpty();
        assertThat(leases.status(id, false)).isEmpty();
        assertThat(reason(() -> leases.revoke(id))).isEqualTo(FailureReason.NOT_FOUND);
        assertThat(reason(() -> leases.keepAlive(id, _ -> {}))).isEqualTo(FailureReason.NOT_FOUND);
        assertThat(reason(() -> client.keys().put("a", "1", id)))
                .isEqualTo(FailureReason.NOT_FOUND);
    }

    @Test
    void keysKeepTheirLeaseOnlyOnRequest() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var keys = client.keys();
        var id = client.leases().grant(LONG).id();
        var key = Bytes.of("a");
        var put = Operation.put(key, Bytes.of("1"), id);

        assertThat(keys.commit(Transaction.when(Condition.absent("a")).then(put)).succeeded())
                .isTrue();
        keys.putKeepingLease(key, Bytes.of("2"));
        var kept = keys.put("a", "3").previous().orElseThrow();
        var removed = keys.put("a", "4").previous().orElseThrow();

        assertThat(kept.lease()).isEqualTo(id);
        assertThat(removed.lease()).isZero();
    }

    @Test
    void closingAKeptLeaseDeletesItsKeysAndStoppingItDoesNot() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var stopped = client.leases().keepAlive(LONG);
        try (var closed = client.leases().keepAlive(LONG)) {
            assertThat(closed.state()).isEqualTo(LeaseState.HELD);
            client.keys().put("closed", "1", closed.id());
            client.keys().put("stopped", "1", stopped.id());
        }
        stopped.stop();

        assertThat(stopped.state()).isEqualTo(LeaseState.LOST);
        assertThat(stopped.end()).isCompletedWithValue(null);
        assertThat(client.keys().text("closed")).isEmpty();
        assertThat(client.keys().text("stopped")).isPresent();
    }

    @Test
    void aKeptLeaseSurvivesItsLeader() throws Exception {
        var servers = cluster.three();
        var leader = LiveCluster.leader(servers);
        var endpoints = new ArrayList<>(List.of(leader));
        endpoints.addAll(LiveCluster.without(leader, servers));
        var client = cluster.client(endpoints);
        var lease = client.leases().keepAlive(TTL, states::add);
        client.keys().put("a", "1", lease.id());

        leader.close();
        awaitRenewal(client, lease);
        awaitRenewal(client, lease);
        assertThat(client.keys().text("a")).isPresent();
        assertThat(states).doesNotContain(LeaseState.LOST);
    }

    /// The first is disconnected and the second hangs. Only the last one responds.
    @Test
    void aKeptLeaseFailsOverToAResponsiveMember() throws Exception {
        var server = cluster.alone();
        var proxies = List.of(proxy(server), proxy(server), proxy(server));
        var endpoints =
                proxies.stream().map(proxy -> "127.0.0.1:" + proxy.port()).toArray(String[]::new);
        var client =
                cluster.client(
                        ClientOptions.of(endpoints)
                                .withTimeout(LiveCluster.TIMEOUT)
                                .withAttemptTimeout(Duration.ofSeconds(1)));
        var direct = cluster.client(List.of(server));
        var lease = client.leases().keepAlive(TTL, states::add);

        proxies.get(0).cut();
        awaitRenewal(direct, lease);
        proxies.get(1).stallAfter(0);
        awaitRenewal(direct, lease);
        proxies.get(2).cut();
        proxies.get(0).heal();
        awaitRenewal(direct, lease);
        assertThat(states).doesNotContain(LeaseState.LOST);
    }

    /// Waits until the remaining TTL is higher than at the previous poll. The first poll is not a
    /// usable baseline: it may come right after a renewal and see the whole TTL.
    private static void awaitRenewal(BalsaClient client, KeptLease lease) {
        var before = new AtomicLong(remainingMillis(client, lease));
        LiveCluster.await(() -> {
            assertThat(lease.state()).isNotEqualTo(LeaseState.LOST);
            var now = remainingMillis(client, lease);
            return now > before.getAndSet(now);
        });
    }

    private static long remainingMillis(BalsaClient client, KeptLease lease) {
        return client.leases().status(lease.id(), false).orElseThrow().remaining().toMillis();
    }

    @Test
    void theHolderKnowsThatTheLeaseIsLostBeforeItsKeysAreDeleted() throws Exception {
        var server = cluster.alone();
        var proxy = proxy(server);
        var client = cluster.client(ClientOptions.of("127.0.0.1:" + proxy.port()));
        var direct = cluster.client(List.of(server)).keys();
        var lease = client.leases().keepAlive(SHORT, states::add);
        direct.put("a", "1", lease.id());

        proxy.cut();
        LiveCluster.await(() -> direct.text("a").isEmpty());
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThat(failure(lease).reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure(lease)).hasMessageContaining("was not renewed in time; 127.0.0.1:");
        LiveCluster.await(() -> states.contains(LeaseState.LOST));
    }

    @Test
    void theHolderIsNotifiedOfARevocation() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var lease = client.leases().keepAlive(SHORT, states::add);
        client.leases().revoke(lease.id());

        assertThat(failure(lease).reason()).isEqualTo(FailureReason.NOT_FOUND);
        LiveCluster.await(() -> states.contains(LeaseState.LOST));
    }

    @Test
    void aLeaseIsNotKeptAliveAfterAnInterrupt() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        Thread.currentThread().interrupt();
        assertThat(reason(() -> client.leases().keepAlive(SHORT)))
                .isEqualTo(FailureReason.INTERRUPTED);
        assertThat(Thread.interrupted()).isTrue();

        LiveCluster.await(() -> !client.leases().list().isEmpty());
        LiveCluster.await(() -> client.leases().list().isEmpty());
    }

    @Test
    void keepsMoreLeasesThanOneRequestCanRenew() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var id = client.leases().grant(TTL).id();
        var kept = new ArrayList<CompletableFuture<KeptLease>>();
        for (var i = 0; i < 12_000; i++) {
            kept.add(client.asyncLeases().keepAlive(id, _ -> {}));
        }
        for (var lease : kept) {
            assertThat(lease.get(60, TimeUnit.SECONDS).id()).isEqualTo(id);
        }
    }

    @Test
    void aClosedClientKeepsNothing() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var lease = client.leases().keepAlive(LONG);
        client.close();

        assertThat(failure(lease).reason()).isEqualTo(FailureReason.CLOSED);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
    }

    private FaultProxy proxy(Server server) {
        var proxy = cluster.keep(new FaultProxy());
        proxy.forwardTo(server.clientAddress().port());
        return proxy;
    }

    private static FailureReason reason(Runnable call) {
        return catchThrowableOfType(CallFailure.class, call::run).reason();
    }

    private static CallFailure failure(KeptLease lease) {
        var end = lease.end().orTimeout(60, TimeUnit.SECONDS);
        var thrown = catchThrowableOfType(CompletionException.class, end::join);
        return (CallFailure) Objects.requireNonNull(thrown.getCause());
    }
}
