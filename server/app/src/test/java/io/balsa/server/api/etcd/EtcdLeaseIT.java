package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Futures;

import io.balsa.kv.store.KvStore;
import io.balsa.server.Server;
import io.balsa.server.TestMembers;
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
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

@Order(2) // Slow classes start first.
class EtcdLeaseIT {
    private static final int MANY = 10_000;
    private static final int AT_A_TIME = 250;

    @RegisterExtension final TestMembers members = new TestMembers();

    private final Map<Server, ManagedChannel> channels = new HashMap<>();

    @Test
    void deletesTheKeysOfALeaseThatIsNotRenewed() throws Exception {
        var server = members.alone(TestMembers.LONGER_LEASES);
        var granted = grant(server, 1, 0);
        put(server, "a", granted.getID());

        assertThat(granted.getID()).isPositive();
        assertThat(granted.getTTL()).isGreaterThanOrEqualTo(1);
        assertThat(count(server)).isEqualTo(1);
        TestMembers.await(() -> count(server) == 0);
        assertThat(timeToLive(server, granted.getID()).getTTL()).isEqualTo(-1);
    }

    @Test
    void returnsTheTtlAndKeysOfALease() throws Exception {
        var server = members.alone();
        var _ = grant(server, 1_000, 8);
        var _ = grant(server, 100, -7);
        put(server, "b", -7);
        put(server, "a", -7);

        var lease = timeToLive(server, -7);
        assertThat(lease.getGrantedTTL()).isEqualTo(100);
        assertThat(lease.getTTL()).isBetween(30L, 100L);
        assertThat(lease.getKeysList()).containsExactly(copyFromUtf8("a"), copyFromUtf8("b"));
        assertThat(leases(server).leaseLeases(LeaseLeasesRequest.getDefaultInstance()))
                .extracting(response -> response.getLeasesList())
                .isEqualTo(List.of(status(-7), status(8)));
    }

    @Test
    void rejectsWithEtcdsErrors() throws Exception {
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
    void rejectsMoreLeasesThanItsLimit() throws Exception {
        var server = members.alone(Map.of("limits.leases_max", "2"));
        var _ = grant(server, 100, 1);
        var _ = grant(server, 100, 2);

        assertThatThrownBy(() -> grant(server, 100, 3))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: ");
        revoke(server, 1);
        var _ = grant(server, 100, 3);
    }

    @Test
    void renewsManyLeasesOverOneStreamInOrder() throws Exception {
        var server = members.alone();
        for (var id = 1; id <= 50; id++) {
            var _ = grant(server, 100, id);
        }
        var replies = new KeepAlives();
        var stream = LeaseGrpc.newStub(channel(server)).leaseKeepAlive(replies);

        for (var id = 1; id <= 51; id++) {
            stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }
        stream.onCompleted();

        for (var id = 1; id <= 51; id++) {
            var reply = replies.next();
            assertThat(reply.getID()).isEqualTo(id);
            assertThat(reply.getTTL()).isEqualTo(id == 51 ? 0 : 100);
            assertThat(reply.getHeader().getRevision()).isEqualTo(1);
        }
        TestMembers.await(replies::isCompleted);
    }

    /// More than one command deletes, and more than are read at a time.
    @Test
    void aLeaseMayHaveVeryManyKeys() throws Exception {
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
    void thousandsOfLeasesThatExpireTogetherAreRevokedPromptly() throws Exception {
        var server =
                members.alone(Map.of("limits.txn_operations_max", Integer.toString(AT_A_TIME)));
        for (var granted = 0; granted < MANY; granted += AT_A_TIME) {
            TestMembers.await(() -> grantShortLeasesWithKeys(server));
        }

        TestMembers.await(() ->
                leases(server).leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesCount()
                        == 0);
        assertThat(count(server)).isZero();
    }

    /// Returns false if the machine was so slow that a lease expired before it got its key.
    private boolean grantShortLeasesWithKeys(Server server) {
        var stub = LeaseGrpc.newFutureStub(channel(server)).withDeadlineAfter(60, TimeUnit.SECONDS);
        var request = LeaseGrantRequest.newBuilder().setTTL(1).build();
        var txn = TxnRequest.newBuilder();
        for (var grant :
                Stream.generate(() -> stub.leaseGrant(request)).limit(AT_A_TIME).toList()) {
            var id = Futures.getUnchecked(grant).getID();
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("k" + id)).setLease(id);
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        try {
            return kv(server).txn(txn.build()).getSucceeded();
        } catch (StatusRuntimeException rejected) {
            assertThat(rejected).hasMessageContaining("requested lease not found");
            return false;
        }
    }

    /// The lease outlives its leader as long as it is renewed, through any member, and no longer.
    @Test
    void aLeaseSurvivesItsLeaderAndThenExpires() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var rest = new ArrayList<>(servers);
        rest.remove(leader);
        var _ = grant(leader, 4, 7);
        put(leader, "a", 7);

        leader.close();
        rest.forEach(TestMembers::awaitLeader);
        assertThat(renew(rest.get(0))).isEqualTo(4);
        assertThat(renew(rest.get(1))).isEqualTo(4);
        assertThat(count(rest.get(1))).isEqualTo(1);

        TestMembers.await(() -> count(rest.get(1)) == 0);
        assertThat(renew(rest.get(0))).isZero();
    }

    @Test
    void leasesSurviveARestart() throws Exception {
        var settings = TestMembers.settings(members.directory());
        try (var first = members.start(settings)) {
            TestMembers.awaitLeader(first);
            var _ = grant(first, 100, 7);
            put(first, "a", 7);
        }
        var second = members.start(settings);
        TestMembers.awaitLeader(second);

        assertThat(timeToLive(second, 7).getKeysList()).containsExactly(copyFromUtf8("a"));
        revoke(second, 7);
        assertThat(count(second)).isZero();
    }

    private long renew(Server server) throws Exception {
        var replies = new KeepAlives();
        var stream = LeaseGrpc.newStub(channel(server)).leaseKeepAlive(replies);
        stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(7).build());
        var ttl = replies.next().getTTL();
        stream.onCompleted();
        return ttl;
    }

    private ManagedChannel channel(Server server) {
        return channels.computeIfAbsent(server, members::channel);
    }

    private static LeaseStatus status(long id) {
        return LeaseStatus.newBuilder().setID(id).build();
    }

    private LeaseGrantResponse grant(Server server, long seconds, long id) {
        return leases(server)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).setID(id).build());
    }

    private void revoke(Server server, long id) {
        var _ = leases(server).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
    }

    private LeaseTimeToLiveResponse timeToLive(Server server, long id) {
        return leases(server)
                .leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build());
    }

    private void put(Server server, String key, long lease) {
        var request = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setLease(lease);
        var _ = kv(server).put(request.build());
    }

    private long count(Server server) {
        var everything = copyFromUtf8("\0");
        return kv(server)
                .range(RangeRequest.newBuilder().setKey(everything).setRangeEnd(everything).build())
                .getCount();
    }

    private KVBlockingStub kv(Server server) {
        return KVGrpc.newBlockingStub(channel(server)).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private LeaseBlockingStub leases(Server server) {
        return LeaseGrpc.newBlockingStub(channel(server)).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    /// The responses of one stream.
    private static final class KeepAlives implements StreamObserver<LeaseKeepAliveResponse> {
        private final BlockingQueue<LeaseKeepAliveResponse> replies = new LinkedBlockingQueue<>();
        private volatile boolean isCompleted;

        LeaseKeepAliveResponse next() throws InterruptedException {
            var next = replies.poll(60, TimeUnit.SECONDS);
            assertThat(next).isNotNull();
            return next;
        }

        boolean isCompleted() {
            return isCompleted;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse reply) {
            replies.add(reply);
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
            isCompleted = true;
        }
    }
}
