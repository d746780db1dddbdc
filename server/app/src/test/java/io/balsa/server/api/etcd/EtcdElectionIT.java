package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;

import io.balsa.server.Server;
import io.balsa.server.TestMembers;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.CampaignResponse;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.ElectionGrpc.ElectionBlockingStub;
import io.balsa.wire.etcd.LeaderKey;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaderResponse;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.ProclaimRequest;
import io.balsa.wire.etcd.ResignRequest;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class EtcdElectionIT {
    private static final ByteString NAME = copyFromUtf8("e");

    @RegisterExtension final TestMembers members = new TestMembers();

    private final Map<Server, ManagedChannel> channels = new HashMap<>();

    @Test
    void theNextCandidateLeadsWhenTheLeaderResigns() throws Exception {
        var servers = members.three();
        var server = servers.getFirst();
        grant(server, 1);
        grant(server, 2);
        var first = get(campaign(server, 1, "one"));
        var second = campaign(servers.get(1), 2, "two");
        assertThat(leader(servers.get(2))).isEqualTo("one");

        var _ = elections(servers.get(2)).resign(resignation(first.getLeader()));

        var elected = get(second).getLeader();
        assertThat(elected.getName()).isEqualTo(NAME);
        assertThat(elected.getKey()).isEqualTo(copyFromUtf8("e/2"));
        assertThat(elected.getLease()).isEqualTo(2);
        assertThat(elected.getRev()).isGreaterThan(first.getLeader().getRev());
        assertThat(leader(server)).isEqualTo("two");
    }

    @Test
    void onlyTheLeaderCanChangeItsValue() throws Exception {
        var server = members.alone();
        grant(server, 1);
        var leader = get(campaign(server, 1, "old")).getLeader();
        var _ = elections(server).proclaim(proclamation(leader, "new"));
        assertThat(leader(server)).isEqualTo("new");

        var formerLeader = leader.toBuilder().setRev(leader.getRev() - 1).build();
        assertThatThrownBy(() -> elections(server).proclaim(proclamation(formerLeader, "x")))
                .hasMessage("UNKNOWN: election: not leader");
        var _ = elections(server).resign(resignation(formerLeader));
        assertThat(leader(server)).isEqualTo("new");
        var again = get(campaign(server, 1, "newer")).getLeader();
        assertThat(again).isEqualTo(leader);
        assertThat(leader(server)).isEqualTo("newer");
    }

    @Test
    void observersSeeEachLeaderAndItsValues() throws Exception {
        var servers = members.three();
        var server = servers.getFirst();
        var observed = new Observations();
        ElectionGrpc.newStub(channel(servers.get(1))).observe(request(), observed);
        grant(server, 1);
        grant(server, 2);

        var first = get(campaign(server, 1, "1a")).getLeader();
        assertThat(observed.next()).isEqualTo("1a");
        var second = campaign(server, 2, "2a");
        var _ = elections(server).proclaim(proclamation(first, "1b"));
        assertThat(observed.next()).isEqualTo("1b");
        revoke(server, 1);
        assertThat(observed.next()).isEqualTo("2a");
        var _ = elections(server).resign(resignation(get(second).getLeader()));
        grant(server, 3);
        var _ = get(campaign(server, 3, "3a"));
        assertThat(observed.next()).isEqualTo("3a");

        servers.get(1).close();
        assertThat(observed.end.get(60, TimeUnit.SECONDS))
                .hasMessage("UNAVAILABLE: etcdserver: server stopped");
    }

    @Test
    void rejectsWithEtcdsErrors() throws Exception {
        var elections = elections(members.alone());

        assertThatThrownBy(() -> elections.leader(request()))
                .hasMessage("UNKNOWN: election: no leader");
        assertThatThrownBy(() -> elections.proclaim(ProclaimRequest.getDefaultInstance()))
                .hasMessage("UNKNOWN: \"leader\" field must be provided");
        assertThatThrownBy(() -> elections.resign(ResignRequest.getDefaultInstance()))
                .hasMessage("UNKNOWN: \"leader\" field must be provided");
        assertThatThrownBy(() -> elections.resign(resignation(LeaderKey.getDefaultInstance())))
                .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");
    }

    private static LeaderRequest request() {
        return LeaderRequest.newBuilder().setName(NAME).build();
    }

    private static ResignRequest resignation(LeaderKey leader) {
        return ResignRequest.newBuilder().setLeader(leader).build();
    }

    private static ProclaimRequest proclamation(LeaderKey leader, String value) {
        return ProclaimRequest.newBuilder().setLeader(leader).setValue(copyFromUtf8(value)).build();
    }

    private ListenableFuture<CampaignResponse> campaign(Server server, long lease, String value) {
        return ElectionGrpc.newFutureStub(channel(server))
                .campaign(
                        CampaignRequest.newBuilder()
                                .setName(NAME)
                                .setLease(lease)
                                .setValue(copyFromUtf8(value))
                                .build());
    }

    private static <T> T get(ListenableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private String leader(Server server) {
        return elections(server).leader(request()).getKv().getValue().toStringUtf8();
    }

    private ElectionBlockingStub elections(Server server) {
        return ElectionGrpc.newBlockingStub(channel(server))
                .withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private void grant(Server server, long id) {
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(100).build();
        var _ = LeaseGrpc.newBlockingStub(channel(server)).leaseGrant(request);
    }

    private void revoke(Server server, long id) {
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var _ = LeaseGrpc.newBlockingStub(channel(server)).leaseRevoke(request);
    }

    private ManagedChannel channel(Server server) {
        return channels.computeIfAbsent(server, members::channel);
    }

    /// The values that an observer sees.
    private static final class Observations implements StreamObserver<LeaderResponse> {
        final CompletableFuture<Throwable> end = new CompletableFuture<>();
        private final BlockingQueue<String> values = new LinkedBlockingQueue<>();

        String next() throws InterruptedException {
            return values.poll(60, TimeUnit.SECONDS);
        }

        @Override
        public void onNext(LeaderResponse leader) {
            values.add(leader.getKv().getValue().toStringUtf8());
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(failure);
        }

        @Override
        public void onCompleted() {}
    }
}
