package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.LeaseState;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.LeaseGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/// The leases that the Java client keeps alive.
class ClientLeaseTest {
    private static final Duration TTL = Duration.ofSeconds(12);
    private static final Bytes KEY = Bytes.of("a");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final List<LeaseState> states = new ArrayList<>();

    private BalsaClient client(List<SimulatedServer> servers) {
        var endpoints = servers.stream().map(SimulatedServer::address).toArray(String[]::new);
        return members.client().javaClient(ClientOptions.of(endpoints));
    }

    private KeptLease keepWithAKey(BalsaClient client) {
        var lease = members.await(client.asyncLeases().keepAlive(TTL, states::add));
        members.await(client.asyncKeys().put(KEY, Bytes.EMPTY, lease.id()));
        return lease;
    }

    private boolean hasKey(BalsaClient client) {
        return members.await(client.asyncKeys().get(KEY)).isPresent();
    }

    private CallFailure loss(KeptLease lease) {
        return catchThrowableOfType(CallFailure.class, () -> members.await(lease.end()));
    }

    @Test
    void isRenewedUntilItIsStopped() {
        var client = client(List.of(members.alone()));
        var lease = keepWithAKey(client);

        members.advance(TTL.multipliedBy(5));
        assertThat(hasKey(client)).isTrue();
        assertThat(states).isEmpty();

        lease.stop();
        members.advance(TTL.plusSeconds(1));
        assertThat(hasKey(client)).isFalse();
    }

    @Test
    void keepsAShortLeaseOfAnotherClientAlive() {
        var client = client(List.of(members.alone()));
        var granted = members.await(client.asyncLeases().grant(Duration.ofMillis(1_500)));

        var lease = members.await(client.asyncLeases().keepAlive(granted.id(), states::add));
        members.advance(TTL);

        assertThat(lease.ttl()).isEqualTo(Duration.ofMillis(1_500));
        assertThat(states).isEmpty();
    }

    /// A renewal reports whole seconds, and at least one.
    @Test
    void keepsTheGrantedTtlIfTheGrantIsSlow() {
        var server = members.alone();
        var ttl = Duration.ofMillis(2_500);
        server.running().process().control().pause();
        var lease = client(List.of(server)).asyncLeases().keepAlive(ttl, states::add);

        members.advance(Duration.ofSeconds(1));
        server.running().process().control().resume();

        assertThat(members.await(lease).ttl()).isEqualTo(ttl);
    }

    @Test
    void survivesItsLeader() {
        var servers = members.three();
        var leader = members.leader(servers);
        var order = new ArrayList<>(members.followers(servers));
        order.addFirst(leader);
        var client = client(order);
        keepWithAKey(client);

        leader.crash();
        members.advance(TTL.multipliedBy(3));

        assertThat(hasKey(client)).isTrue();
        assertThat(states).doesNotContain(LeaseState.LOST);
    }

    /// The first member refuses connections and the second hangs. Only the last one responds.
    @Test
    void failsOverToAResponsiveMember() {
        var servers = members.three();
        var order = new ArrayList<>(members.followers(servers));
        order.add(members.leader(servers));
        var client = client(order);
        keepWithAKey(client);

        members.cluster().clientNetwork().close(order.get(0).address());
        order.get(1).running().process().control().pause();
        members.advance(TTL.multipliedBy(3));

        assertThat(hasKey(client)).isTrue();
        assertThat(states).doesNotContain(LeaseState.LOST);
    }

    /// A round of renewals takes almost a third of the TTL, and one renewal times out in a sixth.
    @Test
    void aMemberThatJustKeepsUpGetsEachRenewalOnce() {
        var link = new SlowRenewals();
        var options = ClientOptions.of(members.alone().address());
        var leases = members.client().javaClient(options, List.of(link)).asyncLeases();
        Stream.generate(() -> leases.keepAlive(TTL, states::add))
                .limit(3_800)
                .toList()
                .forEach(members::await);

        for (var tenths = 0; tenths < 2 * 10 * TTL.toSeconds(); tenths++) {
            members.advance(Duration.ofMillis(100));
            link.forward(100);
        }

        assertThat(states).isEmpty();
        assertThat(link.streams).isOne();
    }

    /// Queues the renewals of all streams.
    private static final class SlowRenewals implements ClientInterceptor {
        private final Queue<Runnable> queued = new ArrayDeque<>();
        private int streams;

        void forward(int count) {
            for (var i = 0; i < count && !queued.isEmpty(); i++) {
                queued.remove().run();
            }
        }

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            var call = next.newCall(method, options);
            if (!method.equals(LeaseGrpc.getLeaseKeepAliveMethod())) {
                return call;
            }
            streams++;
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void sendMessage(Q renewal) {
                    queued.add(() -> call.sendMessage(renewal));
                }

                @Override
                public void halfClose() {
                    queued.add(call::halfClose);
                }
            };
        }
    }

    @Test
    void theQueueOfALockSurvivesAMemberFailure() {
        var servers = members.three();
        var lock = client(servers).recipes().withTtl(TTL).lock("a");
        var first = members.await(lock.acquireAsync());
        var second = client(servers).recipes().withTtl(TTL).lock("a").acquireAsync();
        members.advance(Duration.ofSeconds(1));
        var third = lock.acquireAsync();
        members.advance(Duration.ofSeconds(1));

        servers.getFirst().crash();
        members.advance(TTL.multipliedBy(2));
        assertThat(second).isNotDone();
        members.await(first.release());

        assertThat(members.await(second).fencingToken()).isGreaterThan(first.fencingToken());
        assertThat(third).isNotDone();
    }

    @Test
    void theHolderKnowsOfTheLossBeforeItsKeysAreDeleted() {
        var server = members.alone();
        var direct = client(List.of(server));
        var proxy = new RequestProxy(members.client());
        var lease = keepWithAKey(proxy.client(ClientOptions.of(server.address())));

        proxy.hold(LeaseGrpc.getLeaseKeepAliveMethod());
        members.client().resetConnections();
        var loss = loss(lease);

        assertThat(hasKey(direct)).isTrue();
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThat(states).containsExactly(LeaseState.IN_DOUBT, LeaseState.LOST);
        assertThat(loss.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(loss).hasMessageContaining("was not renewed in time; " + server.address());
        members.await(() -> !hasKey(direct));
    }

    @Test
    void theHolderIsNotifiedOfARevocation() {
        var client = client(List.of(members.alone()));
        var lease = keepWithAKey(client);

        members.await(client.asyncLeases().revoke(lease.id()));

        assertThat(loss(lease).reason()).isEqualTo(FailureReason.NOT_FOUND);
        members.await(() -> states.contains(LeaseState.LOST));
    }

    /// The blocking call returns at once, so it can run on the test's thread.
    @Test
    void isNotKeptAliveAfterAnInterrupt() {
        var client = client(List.of(members.alone()));

        Thread.currentThread().interrupt();
        var failure = catchThrowableOfType(CallFailure.class, () -> client.leases().keepAlive(TTL));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure.reason()).isEqualTo(FailureReason.INTERRUPTED);
        members.advance(Duration.ofSeconds(1));
        assertThat(members.await(client.asyncLeases().list())).hasSize(1);
        members.advance(TTL.plusSeconds(1));
        assertThat(members.await(client.asyncLeases().list())).isEmpty();
    }
}
