package io.balsa.server;

import static io.balsa.simulator.cluster.SimulatedCluster.peerAddress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberUpdateRequest;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.RemoveRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks changes of a member's address, and new members that replace lost ones.
class MovedMembersTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void aMemberIsMovedThroughTheEtcdApi() {
        var leader = members.alone();
        var learner = AddLearnerRequest.newBuilder().setMember(address(2, "127.0.0.1:1"));
        admin(leader).addLearner(learner.build());
        var cluster = ClusterGrpc.newBlockingStub(members.channel(leader));

        var response = cluster.memberUpdate(update(2, "http://127.0.0.1:2"));

        assertThat(response.getMembers(1).getPeerURLsList()).containsExactly("http://127.0.0.1:2");
        assertThat(leader.state().membership().addresses())
                .containsEntry(MemberId.of(2), "127.0.0.1:2");
        assertThatThrownBy(() -> cluster.memberUpdate(update(3, "http://127.0.0.1:3")))
                .hasMessage("NOT_FOUND: etcdserver: member not found");
        assertThatThrownBy(() -> cluster.memberUpdate(update(2, "127.0.0.1:3")))
                .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: given member URLs are");
        assertThatThrownBy(() -> cluster.memberUpdate(update(2, "http://" + peerAddress(1))))
                .hasMessage("FAILED_PRECONDITION: etcdserver: Peer URLs already exists");
    }

    @Test
    void theHighestIdLeavesOthersForNewMembers() {
        var leader = members.alone();
        var highest = address(Long.MAX_VALUE, "127.0.0.1:1");
        admin(leader).addLearner(AddLearnerRequest.newBuilder().setMember(highest).build());
        admin(leader).remove(RemoveRequest.newBuilder().addMembers(Long.MAX_VALUE).build());
        var add =
                MemberAddRequest.newBuilder().addPeerURLs("http://127.0.0.1:2").setIsLearner(true);

        var added = ClusterGrpc.newBlockingStub(members.channel(leader)).memberAdd(add.build());

        assertThat(added.getMember().getID()).isEqualTo(2);
    }

    private static MemberUpdateRequest update(long id, String url) {
        return MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build();
    }

    @Test
    void aMovedLearnerIsStillPromoted() {
        var leader = members.alone();
        var learner = AddLearnerRequest.newBuilder().setMember(address(2, "127.0.0.1:1"));
        admin(leader).addLearner(learner.build());

        learner.setMember(address(2, "127.0.0.1:2")).setAutoPromote(true);
        var membership = admin(leader).addLearner(learner.build()).getMembership();

        assertThat(membership.getMembers(1).getPromotable()).isTrue();
        assertThat(membership.getMembers(1).getAddress().getPeerAddress()).isEqualTo("127.0.0.1:2");
    }

    @Test
    void aNewMemberTakesThePlaceOfALostOne() {
        var servers = members.three();
        var lost = peerAddress(3);
        members.stop(servers.getLast());
        var leader = members.leader(servers);
        var add =
                AddLearnerRequest.newBuilder()
                        .setMember(address(4, lost))
                        .setAutoPromote(true)
                        .build();
        assertThatThrownBy(() -> admin(leader).addLearner(add))
                .hasMessageContaining("member 3 already has the address " + lost);

        admin(leader).remove(RemoveRequest.newBuilder().addMembers(3).build());
        var joining = VirtualMembers.joining(4, servers);
        joining.put("node.listen_addr", lost);
        members.start(joining);
        admin(leader).addLearner(add);

        members.await(() -> leader.state().membership().isVoter(MemberId.of(4)));
    }

    private static MemberAddress address(long id, String address) {
        return MemberAddress.newBuilder().setId(id).setPeerAddress(address).build();
    }

    private AdminServiceBlockingStub admin(SimulatedServer server) {
        return AdminServiceGrpc.newBlockingStub(members.channel(server));
    }
}
