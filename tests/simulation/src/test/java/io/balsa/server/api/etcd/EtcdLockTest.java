package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockGrpc.LockFutureStub;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.LockResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.UnlockRequest;
import io.grpc.ManagedChannel;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

class EtcdLockTest {
    private static final int MANY = 1_000;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private final Map<SimulatedServer, ManagedChannel> channels = new HashMap<>();

    @Test
    void clientsOfAllMembersAcquireALockInFifoOrder() {
        var servers = members.three();
        var waiting = new ArrayList<ListenableFuture<LockResponse>>();
        for (var client = 1; client <= 9; client++) {
            grant(servers.getFirst(), client, 100);
            waiting.add(lock(servers.get(client % 3), client));
            awaitQueue(servers.getFirst(), client);
        }

        var token = 0L;
        for (var client = 1; client <= 9; client++) {
            var held = members.await(waiting.get(client - 1));
            var first = queue(servers.getFirst()).getFirst();
            assertThat(held.getKey()).isEqualTo(key(client)).isEqualTo(first.getKey());
            assertThat(first.getCreateRevision()).isGreaterThan(token);
            assertThat(waiting.subList(client, 9)).noneMatch(ListenableFuture::isDone);
            token = first.getCreateRevision();
            unlock(servers.get((client + 1) % 3), held.getKey());
        }
        assertThat(queue(servers.getFirst())).isEmpty();
    }

    @Test
    void aClientThatCancelsLeavesTheQueue() {
        var server = members.alone();
        grant(server, 1, 100);
        grant(server, 2, 100);
        grant(server, 3, 100);
        var holder = members.await(lock(server, 1));
        var second = lock(server, 2);
        awaitQueue(server, 2);
        var third = lock(server, 3);
        awaitQueue(server, 3);

        assertThat(second.cancel(true)).isTrue();
        awaitQueue(server, 2);
        assertThat(third.isDone()).isFalse();
        unlock(server, holder.getKey());

        assertThat(members.await(third).getKey()).isEqualTo(key(3));
    }

    @Test
    void aClientWhoseDeadlinePassesLeavesTheQueue() {
        var server = members.alone();
        var _ = members.await(lock(server, 0));
        var withTimeouts =
                locks(server).withDeadline(members.deadlineAfter(Duration.ofMillis(100)));

        assertThatThrownBy(() -> members.await(withTimeouts.lock(request(0))))
                .hasMessageContaining("DEADLINE_EXCEEDED");
        awaitQueue(server, 1);
    }

    @Test
    void theNextClientGetsTheLockWhenTheHoldersLeaseExpires() {
        var server = members.alone();
        grant(server, 1, 1);
        grant(server, 2, 100);
        var _ = members.await(lock(server, 1));

        assertThat(members.await(lock(server, 2)).getKey()).isEqualTo(key(2));
    }

    @Test
    void aWaiterFailsImmediatelyWhenItLosesItsLease() {
        var server = members.alone();
        grant(server, 1, 100);
        grant(server, 2, 100);
        var _ = members.await(lock(server, 1));
        var waiting = lock(server, 2);
        awaitQueue(server, 2);

        revoke(server, 2);

        assertThatThrownBy(() -> members.await(waiting))
                .hasMessage("UNKNOWN: mutex: session is expired");
        assertThat(queue(server)).extracting(KeyValue::getKey).containsExactly(key(1));
    }

    @Test
    void aHolderThatRetriesHoldsTheSameLock() {
        var server = members.alone();
        grant(server, 1, 100);
        var held = members.await(lock(server, 1));
        var token = queue(server).getFirst().getCreateRevision();

        assertThat(members.await(lock(server, 1)).getKey()).isEqualTo(held.getKey());
        assertThat(queue(server)).extracting(KeyValue::getCreateRevision).containsExactly(token);
    }

    /// The first request ends long after the client has retried. That must not remove the client
    /// from the queue.
    @Test
    void aWaiterThatRetriesKeepsItsPlace() {
        var servers = members.three();
        var server = servers.getFirst();
        for (var client = 1; client <= 3; client++) {
            grant(server, client, 100);
        }
        var holder = members.await(lock(server, 1));
        var first = lock(servers.get(1), 2);
        awaitQueue(server, 2);
        var other = lock(server, 3);
        awaitQueue(server, 3);

        var second = lock(servers.get(2), 2);
        members.await(() -> queue(server).get(1).getVersion() == 2);
        first.cancel(true);
        members.advance(Duration.ofSeconds(1));
        assertThat(metric(servers.get(1), "watch_watchers{")).isZero();
        unlock(server, holder.getKey());

        assertThat(members.await(second).getKey()).isEqualTo(key(2));
        assertThat(other.isDone()).isFalse();
    }

    /// The second request wrote the key last, and its member misses the release.
    @Test
    void aHolderThatCancelsItsOtherRequestKeepsTheLock() {
        var servers = members.three();
        var server = members.leader(servers);
        var lagging = servers.stream().filter(other -> other != server).findFirst().orElseThrow();
        grant(server, 1, 100);
        grant(server, 2, 100);
        var holder = members.await(lock(server, 1));
        var first = lock(server, 2);
        awaitQueue(server, 2);
        var second = lock(lagging, 2);
        members.advance(Duration.ofSeconds(1));

        lagging.running().process().control().pause();
        unlock(server, holder.getKey());
        var _ = members.await(first);
        second.cancel(true);
        lagging.running().process().control().resume();
        members.advance(Duration.ofSeconds(1));

        assertThat(queue(server)).extracting(KeyValue::getKey).containsExactly(key(2));
    }

    @Test
    void withoutALeaseTheLockLastsForAMinute() {
        var server = members.alone();
        var held = members.await(lock(server, 0));
        var lease = queue(server).getFirst().getLease();
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        var granted = LeaseGrpc.newBlockingStub(channel(server)).leaseTimeToLive(request);

        assertThat(held.getKey()).isEqualTo(copyFromUtf8("a/" + Long.toHexString(lease)));
        assertThat(granted.getGrantedTTL()).isEqualTo(60);
    }

    @Test
    void waitingClientsOutliveTheLeader() {
        var servers = members.three();
        var leader = members.leader(servers);
        var rest = servers.stream().filter(server -> server != leader).toList();
        grant(leader, 1, 100);
        grant(leader, 2, 100);
        var held = members.await(lock(leader, 1));
        var waiting = lock(rest.getFirst(), 2);
        awaitQueue(leader, 2);

        members.stop(leader);
        rest.forEach(members::awaitLeader);
        assertThat(waiting.isDone()).isFalse();
        unlock(rest.get(1), held.getKey());

        assertThat(members.await(waiting).getKey()).isEqualTo(key(2));
    }

    @Test
    void aClientWhoseMemberStopsKeepsItsPlaceAtAnotherMember() {
        var servers = members.three();
        var rest = servers.subList(1, 3);
        for (var client = 1; client <= 3; client++) {
            grant(rest.getFirst(), client, 100);
        }
        var holder = members.await(lock(rest.getFirst(), 1));
        var cutOff = lock(servers.getFirst(), 2);
        awaitQueue(rest.getFirst(), 2);
        var other = lock(rest.getFirst(), 3);
        awaitQueue(rest.getFirst(), 3);

        members.stop(servers.getFirst());
        assertThatThrownBy(() -> members.await(cutOff))
                .hasMessage("UNAVAILABLE: etcdserver: server stopped");
        rest.forEach(members::awaitLeader);
        var again = lock(rest.get(1), 2);
        members.await(() -> queue(rest.getFirst()).get(1).getVersion() == 2);
        unlock(rest.getFirst(), holder.getKey());

        assertThat(members.await(again).getKey()).isEqualTo(key(2));
        assertThat(other.isDone()).isFalse();
    }

    @Test
    void waitersFailAfterTenSecondsWithoutALeader() {
        var servers = members.three();
        var last = servers.getFirst();
        var _ = members.await(lock(last, 0));
        var waiting = lock(last, 0);
        awaitQueue(last, 2);

        members.stop(servers.get(1));
        members.stop(servers.get(2));

        assertThatThrownBy(() -> members.await(waiting))
                .hasMessage("UNAVAILABLE: etcdserver: no leader");
        assertThat(last.state().leaderContactAgeNanos())
                .isGreaterThan(TimeUnit.SECONDS.toNanos(10));
    }

    /// Each waits for the one before it, so an unlock costs as much as with one waiting client.
    @Test
    void anUnlockWakesOneOfManyClients() {
        var server = members.alone();
        var holder = members.await(lock(server, 0));
        var waiting = new ArrayList<ListenableFuture<LockResponse>>();
        for (var i = 0; i < MANY; i++) {
            waiting.add(lock(server, 0));
        }
        awaitQueue(server, MANY + 1);
        members.await(() -> metric(server, "watch_watchers{") == 2 * MANY);
        var before = metric(server, "storage_reads_total");

        unlock(server, holder.getKey());
        members.advance(Duration.ofSeconds(1));

        assertThat(metric(server, "storage_reads_total") - before).isLessThan(MANY / 10);
        assertThat(waiting).filteredOn(ListenableFuture::isDone).hasSize(1);
    }

    @Test
    void rejectsToWaitOverTheLimitOfWatches() {
        var server = members.alone(Map.of("internal.watches_per_connection_max", "1"));
        var _ = members.await(lock(server, 0));

        assertThatThrownBy(() -> members.await(lock(server, 0)))
                .hasMessage("RESOURCE_EXHAUSTED: etcdserver: too many requests");
        awaitQueue(server, 1);
    }

    @Test
    void rejectsWithEtcdsErrors() {
        var server = members.alone();

        assertThatThrownBy(() -> members.await(lock(server, 9)))
                .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
        assertThatThrownBy(() -> unlock(server, ByteString.EMPTY))
                .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");
        unlock(server, copyFromUtf8("nobody's"));
        var longName = LockRequest.newBuilder().setName(copyFromUtf8("x".repeat(1_025))).build();
        assertThatThrownBy(() -> members.await(locks(server).lock(longName)))
                .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: a lock or election name");
    }

    private long metric(SimulatedServer server, String name) {
        return http.get(server, "/metrics")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> (long) Double.parseDouble(line.replaceAll(".* ", "")))
                .sum();
    }

    private static ByteString key(long lease) {
        return copyFromUtf8("a/" + lease);
    }

    private static LockRequest request(long lease) {
        return LockRequest.newBuilder().setName(copyFromUtf8("a")).setLease(lease).build();
    }

    private ListenableFuture<LockResponse> lock(SimulatedServer server, long lease) {
        return locks(server).lock(request(lease));
    }

    private void unlock(SimulatedServer server, ByteString key) {
        var _ = members.await(locks(server).unlock(UnlockRequest.newBuilder().setKey(key).build()));
    }

    private LockFutureStub locks(SimulatedServer server) {
        return LockGrpc.newFutureStub(channel(server));
    }

    private void grant(SimulatedServer server, long id, long seconds) {
        var _ =
                LeaseGrpc.newBlockingStub(channel(server))
                        .leaseGrant(
                                LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build());
    }

    private void revoke(SimulatedServer server, long id) {
        var _ =
                LeaseGrpc.newBlockingStub(channel(server))
                        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
    }

    private void awaitQueue(SimulatedServer server, int clients) {
        members.await(() -> queue(server).size() == clients);
    }

    /// The keys of the lock, the holder's first.
    private List<KeyValue> queue(SimulatedServer server) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(copyFromUtf8("a/"))
                        .setRangeEnd(copyFromUtf8("a0"))
                        .setSortTarget(RangeRequest.SortTarget.CREATE)
                        .setSortOrder(RangeRequest.SortOrder.ASCEND)
                        .build();
        return KVGrpc.newBlockingStub(channel(server)).range(request).getKvsList();
    }

    private ManagedChannel channel(SimulatedServer server) {
        return channels.computeIfAbsent(server, members::channel);
    }
}
