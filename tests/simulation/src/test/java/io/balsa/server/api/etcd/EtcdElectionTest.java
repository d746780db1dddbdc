package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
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

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.HashMap;
import java.util.Map;

class EtcdElectionTest {
    private static final ByteString NAME = copyFromUtf8("e");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final Map<SimulatedServer, ManagedChannel> channels = new HashMap<>();

    @Test
    void theNextCandidateLeadsWhenTheLeaderResigns() {
        var servers = members.three();
        var server = servers.getFirst();
        grant(server, 1);
        grant(server, 2);
        var first = members.await(campaign(server, 1, "one"));
        var second = campaign(servers.get(1), 2, "two");
        assertThat(leader(servers.get(2))).isEqualTo("one");

        var _ = elections(servers.get(2)).resign(resignation(first.getLeader()));

        var elected = members.await(second).getLeader();
        assertThat(elected.getName()).isEqualTo(NAME);
        assertThat(elected.getKey()).isEqualTo(copyFromUtf8("e/2"));
        assertThat(elected.getLease()).isEqualTo(2);
        assertThat(elected.getRev()).isGreaterThan(first.getLeader().getRev());
        assertThat(leader(server)).isEqualTo("two");
    }

    @Test
    void onlyTheLeaderCanChangeItsValue() {
        var server = members.alone();
        grant(server, 1);
        var leader = members.await(campaign(server, 1, "old")).getLeader();
        var _ = elections(server).proclaim(proclamation(leader, "new"));
        assertThat(leader(server)).isEqualTo("new");

        var formerLeader = leader.toBuilder().setRev(leader.getRev() - 1).build();
        assertThatThrownBy(() -> elections(server).proclaim(proclamation(formerLeader, "x")))
                .hasMessage("UNKNOWN: election: not leader");
        var _ = elections(server).resign(resignation(formerLeader));
        assertThat(leader(server)).isEqualTo("new");
        var again = members.await(campaign(server, 1, "newer")).getLeader();
        assertThat(again).isEqualTo(leader);
        assertThat(leader(server)).isEqualTo("newer");
    }

    @Test
    void observersSeeEachLeaderAndItsValues() {
        var servers = members.three();
        var server = servers.getFirst();
        var observed = new StreamReader<LeaderRequest, LeaderResponse>(members);
        ElectionGrpc.newStub(channel(servers.get(1))).observe(request(), observed);
        grant(server, 1);
        grant(server, 2);

        var first = members.await(campaign(server, 1, "1a")).getLeader();
        assertThat(value(observed.next())).isEqualTo("1a");
        var second = campaign(server, 2, "2a");
        var _ = elections(server).proclaim(proclamation(first, "1b"));
        assertThat(value(observed.next())).isEqualTo("1b");
        revoke(server, 1);
        assertThat(value(observed.next())).isEqualTo("2a");
        var _ = elections(server).resign(resignation(members.await(second).getLeader()));
        grant(server, 3);
        var _ = members.await(campaign(server, 3, "3a"));
        assertThat(value(observed.next())).isEqualTo("3a");

        members.stop(servers.get(1));
        assertThat(observed.end().asException())
                .hasMessage("UNAVAILABLE: etcdserver: server stopped");
    }

    @Test
    void rejectsWithEtcdsErrors() {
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

    private ListenableFuture<CampaignResponse> campaign(
            SimulatedServer server, long lease, String value) {
        return ElectionGrpc.newFutureStub(channel(server))
                .campaign(
                        CampaignRequest.newBuilder()
                                .setName(NAME)
                                .setLease(lease)
                                .setValue(copyFromUtf8(value))
                                .build());
    }

    private String leader(SimulatedServer server) {
        return value(elections(server).leader(request()));
    }

    private static String value(LeaderResponse leader) {
        return leader.getKv().getValue().toStringUtf8();
    }

    private ElectionBlockingStub elections(SimulatedServer server) {
        return ElectionGrpc.newBlockingStub(channel(server));
    }

    private void grant(SimulatedServer server, long id) {
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(100).build();
        var _ = LeaseGrpc.newBlockingStub(channel(server)).leaseGrant(request);
    }

    private void revoke(SimulatedServer server, long id) {
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var _ = LeaseGrpc.newBlockingStub(channel(server)).leaseRevoke(request);
    }

    private ManagedChannel channel(SimulatedServer server) {
        return channels.computeIfAbsent(server, members::channel);
    }
}
