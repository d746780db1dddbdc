package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.KvStore;
import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrantResponse;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseGrpc.LeaseBlockingStub;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseStatus;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.ManagedChannel;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

class EtcdLeaseTest {
    private static final int MANY = 10_000;
    private static final int AT_A_TIME = 250;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final Map<SimulatedServer, ManagedChannel> channels = new HashMap<>();

    @Test
    void deletesTheKeysOfALeaseThatIsNotRenewed() {
        var server = members.alone();
        var granted = grant(server, 1, 0);
        put(server, "a", granted.getID());

        assertThat(granted.getID()).isPositive();
        assertThat(granted.getTTL()).isGreaterThanOrEqualTo(1);
        members.advance(Duration.ofSeconds(granted.getTTL()).minusMillis(10));
        assertThat(count(server)).isEqualTo(1);
        members.advance(Duration.ofSeconds(1));
        assertThat(count(server)).isZero();
        assertThat(timeToLive(server, granted.getID()).getTTL()).isEqualTo(-1);
    }

    @Test
    void returnsTheTtlAndKeysOfALease() {
        var server = members.alone();
        var _ = grant(server, 1_000, 8);
        var _ = grant(server, 100, -7);
        put(server, "b", -7);
        put(server, "a", -7);

        members.advance(Duration.ofMillis(40_500));
        var lease = timeToLive(server, -7);
        assertThat(lease.getGrantedTTL()).isEqualTo(100);
        assertThat(lease.getTTL()).isEqualTo(59);
        assertThat(lease.getKeysList()).containsExactly(copyFromUtf8("a"), copyFromUtf8("b"));
        assertThat(leases(server).leaseLeases(LeaseLeasesRequest.getDefaultInstance()))
                .extracting(response -> response.getLeasesList())
                .isEqualTo(List.of(status(-7), status(8)));
    }

    @Test
    void rejectsWithEtcdsErrors() {
        var server = members.alone();
        var _ = grant(server, 100, 7);

        assertThatThrownBy(() -> grant(server, 100, 7))
                .hasMessage("FAILED_PRECONDITION: etcdserver: lease already exists");
        assertThatThrownBy(() -> grant(server, 9_000_000_001L, 8))
                .hasMessage("OUT_OF_RANGE: etcdserver: too large lease TTL");
        assertThatThrownBy(() -> grant(server, Long.MAX_VALUE, 8))
                .hasMessage("OUT_OF_RANGE: etcdserver: too large lease TTL");
        assertThatThrownBy(() -> revoke(server, 9))
                .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
        assertThatThrownBy(() -> revoke(server, 0))
                .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
        assertThatThrownBy(() -> put(server, "a", 9))
                .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
        assertThat(grant(server, 9_000_000_000L, 8).getTTL()).isEqualTo(9_000_000_000L);
    }

    @Test
    void renewsManyLeasesOverOneStreamInOrder() {
        var server = members.alone();
        for (var id = 1; id <= 50; id++) {
            var _ = grant(server, 100, id);
        }
        var stream = keepAlives(server);

        for (var id = 1; id <= 51; id++) {
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }
        stream.halfClose();

        for (var id = 1; id <= 51; id++) {
            var reply = stream.next();
            assertThat(reply.getID()).isEqualTo(id);
            assertThat(reply.getTTL()).isEqualTo(id == 51 ? 0 : 100);
            assertThat(reply.getHeader().getRevision()).isEqualTo(1);
        }
        assertThat(stream.end().isOk()).isTrue();
    }

    /// More than one command deletes, and more than are read at a time.
    @Test
    void aLeaseMayHaveVeryManyKeys() {
        var server = members.alone();
        var _ = grant(server, 100, 7);
        var keys = KvStore.REVOKE_KEYS_MAX + 100;
        for (var from = 0; from < keys; from += 100) {
            var txn = TxnRequest.newBuilder();
            for (var number = from; number < from + 100; number++) {
                var put = PutRequest.newBuilder().setKey(copyFromUtf8("k" + number)).setLease(7);
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
            }
            var _ = kv(server).txn(txn.build());
        }

        assertThat(timeToLive(server, 7).getKeysList()).hasSize(keys).doesNotHaveDuplicates();
        revoke(server, 7);

        assertThat(count(server)).isZero();
        assertThat(timeToLive(server, 7).getTTL()).isEqualTo(-1);
    }

    @Test
    void thousandsOfLeasesThatExpireTogetherAreRevokedPromptly() {
        var server =
                members.alone(Map.of("limits.txn_operations_max", Integer.toString(AT_A_TIME)));
        for (var granted = 0; granted < MANY; granted += AT_A_TIME) {
            grantShortLeasesWithKeys(server);
        }

        assertThat(count(server)).isEqualTo(MANY);

        members.advance(Duration.ofSeconds(5));

        assertThat(
                        leases(server)
                                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                                .getLeasesList())
                .isEmpty();
        assertThat(count(server)).isZero();
    }

    private void grantShortLeasesWithKeys(SimulatedServer server) {
        var stub = LeaseGrpc.newFutureStub(channel(server));
        var request = LeaseGrantRequest.newBuilder().setTTL(1).build();
        var txn = TxnRequest.newBuilder();
        for (var grant :
                Stream.generate(() -> stub.leaseGrant(request)).limit(AT_A_TIME).toList()) {
            var id = members.await(grant).getID();
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("k" + id)).setLease(id);
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        var _ = kv(server).txn(txn.build());
    }

    /// The lease outlives its leader as long as it is renewed, through any member, and no longer.
    @Test
    void aLeaseSurvivesItsLeaderAndThenExpires() {
        var servers = members.three();
        var leader = members.leader(servers);
        var rest = new ArrayList<>(servers);
        rest.remove(leader);
        var _ = grant(leader, 4, 7);
        put(leader, "a", 7);

        members.stop(leader);
        rest.forEach(members::awaitLeader);
        assertThat(renew(rest.get(0))).isEqualTo(4);
        assertThat(renew(rest.get(1))).isEqualTo(4);
        assertThat(count(rest.get(1))).isEqualTo(1);

        members.advance(Duration.ofMillis(3_900));
        assertThat(count(rest.get(1))).isEqualTo(1);
        members.advance(Duration.ofSeconds(1));
        assertThat(count(rest.get(1))).isZero();
        assertThat(renew(rest.get(0))).isZero();
    }

    @Test
    void leasesSurviveARestart() {
        var server = members.alone();
        var _ = grant(server, 100, 7);
        put(server, "a", 7);

        members.restart(server);

        assertThat(timeToLive(server, 7).getKeysList()).containsExactly(copyFromUtf8("a"));
        revoke(server, 7);
        assertThat(count(server)).isZero();
    }

    private long renew(SimulatedServer server) {
        var stream = keepAlives(server);
        stream.send(LeaseKeepAliveRequest.newBuilder().setID(7).build());
        var ttl = stream.next().getTTL();
        stream.halfClose();
        return ttl;
    }

    private StreamReader<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlives(
            SimulatedServer server) {
        var stream = new StreamReader<LeaseKeepAliveRequest, LeaseKeepAliveResponse>(members);
        var _ = LeaseGrpc.newStub(channel(server)).leaseKeepAlive(stream);
        return stream;
    }

    private ManagedChannel channel(SimulatedServer server) {
        return channels.computeIfAbsent(server, members::channel);
    }

    private static LeaseStatus status(long id) {
        return LeaseStatus.newBuilder().setID(id).build();
    }

    private LeaseGrantResponse grant(SimulatedServer server, long seconds, long id) {
        return leases(server)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).setID(id).build());
    }

    private void revoke(SimulatedServer server, long id) {
        var _ = leases(server).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
    }

    private LeaseTimeToLiveResponse timeToLive(SimulatedServer server, long id) {
        return leases(server)
                .leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build());
    }

    private void put(SimulatedServer server, String key, long lease) {
        var request = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setLease(lease);
        var _ = kv(server).put(request.build());
    }

    private long count(SimulatedServer server) {
        var everything = copyFromUtf8("\0");
        return kv(server)
                .range(RangeRequest.newBuilder().setKey(everything).setRangeEnd(everything).build())
                .getCount();
    }

    private KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(channel(server));
    }

    private LeaseBlockingStub leases(SimulatedServer server) {
        return LeaseGrpc.newBlockingStub(channel(server));
    }

    /// The rejection is confirmed by a second read, which begins when the first one completes.
    @Test
    void aCompletedReadLeavesItsPlaceToTheNextOne() {
        var member = members.alone(Map.of("internal.reads_max", "1"));
        var unknown = LeaseRevokeRequest.newBuilder().setID(7).build();

        assertThatThrownBy(() ->
                        LeaseGrpc.newBlockingStub(members.channel(member)).leaseRevoke(unknown))
                .hasMessageStartingWith("NOT_FOUND");
    }
}
