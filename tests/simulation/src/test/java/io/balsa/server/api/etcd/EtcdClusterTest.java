package io.balsa.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.model.MemberId;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.ClusterGrpc.ClusterBlockingStub;
import io.balsa.wire.etcd.Member;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MemberPromoteRequest;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.MemberUpdateRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class EtcdClusterTest {
    /// Longer than any election timeout of these members.
    private static final Duration SILENCE = Duration.ofSeconds(5);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private ClusterBlockingStub cluster(SimulatedServer server) {
        return ClusterGrpc.newBlockingStub(members.channel(server));
    }

    private SimulatedServer follower(List<SimulatedServer> servers) {
        return members.followers(servers).getFirst();
    }

    @Test
    void listsTheMembersAndHowToReachThem() {
        var servers = members.three();
        var server = servers.getFirst();
        var cluster = cluster(server);
        awaitName(server, 1, "member-1");

        for (var linearizable : List.of(true, false)) {
            var request = MemberListRequest.newBuilder().setLinearizable(linearizable).build();
            var reply = cluster.memberList(request);
            assertThat(reply.getMembersList())
                    .extracting(Member::getID)
                    .containsExactly(1L, 2L, 3L);
            assertThat(reply.getMembers(0).getPeerURLsList())
                    .containsExactly("http://" + server.config().node().advertised());
            assertThat(reply.getMembers(0).getClientURLsList())
                    .containsExactly("http://" + server.address());
        }
    }

    private Member awaitName(SimulatedServer server, int id, String name) {
        var cluster = cluster(server);
        members.await(
                () -> cluster.memberList(linearizable()).getMembers(id - 1).getName().equals(name));
        return cluster.memberList(linearizable()).getMembers(id - 1);
    }

    @Test
    void publishesANewNameAndNewClientUrlsAtRestart() {
        var servers = members.three();
        awaitName(servers.getFirst(), 3, "member-3");
        var urls = "https://b.example:1,http://a.example:2";
        var settings = Map.of("node.name", "c", "http.advertise_urls", urls);
        servers.getLast().configure(VirtualMembers.settings(3, 3, settings));

        members.restart(servers.getLast());

        assertThat(awaitName(servers.getFirst(), 3, "c").getClientURLsList())
                .containsExactly(urls.split(","));
    }

    @Test
    void keepsTheNameOfAStoppedMemberAcrossSnapshots() {
        var servers = members.three();
        var server = servers.getFirst();
        awaitName(server, 3, "member-3");
        members.stop(servers.getLast());
        members.await(server.running().kernel().membership().admin().snapshot());

        members.restart(server);
        members.awaitLeader(server);

        assertThat(cluster(server).memberList(linearizable()).getMembers(2).getClientURLsList())
                .containsExactly("http://" + servers.getLast().address());
    }

    @Test
    void listsPeerUrlsAsTheyWereGivenUntilTheyAreUpdated() {
        var servers = members.three();
        var urls = List.of("https://localhost:1/", "https://10.0.0.9:1");
        var request = MemberAddRequest.newBuilder().addAllPeerURLs(urls).build();

        var added = cluster(follower(servers)).memberAdd(request).getMember();

        assertThat(added.getPeerURLsList()).isEqualTo(urls);
        assertThat(added.getIsLearner()).isFalse();
        assertThat(added.getClientURLsList()).isEmpty();
        var leader = members.leader(servers);
        assertThat(cluster(leader).memberList(linearizable()).getMembers(3)).isEqualTo(added);
        assertThat(leader.state().membership().addresses()).containsValue("10.0.0.9:1");
        var updated = cluster(leader).memberUpdate(update(4, "http://10.0.0.9:1"));
        assertThat(updated.getMembers(3).getPeerURLsList()).containsExactly("http://10.0.0.9:1");
    }

    /// A real member releases its directory while the supervisor's timer still runs.
    @Test
    void recordsNoPeerUrlsOnceItShutsDown() throws IOException {
        var servers = members.three();
        var leader = members.leader(servers);
        members.advance(Duration.ofSeconds(1));
        cluster(leader).memberAdd(MemberAddRequest.newBuilder().addPeerURLs("http://d:1").build());
        leader.recoveryDisk().delete("peer-urls");

        members.separate(leader);
        leader.stop(true);
        members.advance(Duration.ofMillis(150));

        assertThat(leader.isStopping()).isTrue();
        assertThat(leader.recoveryDisk().list()).doesNotContain("peer-urls");
    }

    /// Anyone could listen at a former address, and would be admitted without a certificate.
    @Test
    void forgetsAPlaintextUrlOfTheConfigurationOnceItIsUpdated() {
        var servers = members.three();
        var member = follower(servers);
        var listed = List.of("http://10.0.0.9:1");
        cluster(member).memberAdd(MemberAddRequest.newBuilder().addAllPeerURLs(listed).build());

        for (var port = 1; port <= 2; port++) {
            var secure = "https://10.0.0.9:" + port;
            cluster(member).memberUpdate(update(4, secure));
            members.advance(Duration.ofSeconds(1));
            members.restart(member);

            assertThat(member.peerUrlsAt("10.0.0.9:" + port, listed)).containsExactly(secure);
            assertThat(member.peerUrlsAt("10.0.0.9:1", listed)).doesNotContainAnyElementsOf(listed);
            members.awaitLeader(member);
        }
    }

    @Test
    void forgetsTheNameOfARemovedMember() {
        var servers = members.three();
        var server = servers.getFirst();
        awaitName(server, 3, "member-3");

        cluster(server).memberRemove(MemberRemoveRequest.newBuilder().setID(3).build());

        members.await(
                () -> !server.running().kernel().store().members().containsKey(MemberId.of(3)));
    }

    @Test
    void addsNoSecondUnstartedVoterToASingleMember() {
        var cluster = cluster(members.alone());
        cluster.memberAdd(add("http://10.0.0.2:1").build());

        assertThatThrownBy(() -> cluster.memberAdd(add("http://10.0.0.3:1").build()))
                .hasMessageEndingWith("due to not enough started members");
        assertThat(
                        cluster.memberAdd(add("http://10.0.0.3:1").setIsLearner(true).build())
                                .getMembersList())
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addsNoMemberWhileOneOfThreeIsDown(boolean isLearner) {
        var servers = members.three();
        var others = members.followers(servers);
        members.stop(others.getLast());
        members.advance(SILENCE);

        assertThatThrownBy(() ->
                        cluster(others.getFirst())
                                .memberAdd(
                                        add("http://10.0.0.4:1").setIsLearner(isLearner).build()))
                .hasMessage("UNAVAILABLE: etcdserver: unhealthy cluster");
    }

    @Test
    void addsVotersToAnUnhealthyClusterWithoutTheStrictCheck() {
        var servers = members.three(Map.of("internal.strict_reconfig_check", "false"));
        var others = members.followers(servers);
        members.stop(others.getLast());
        members.advance(SILENCE);

        for (var id = 4; id <= 7; id++) {
            var request = add("http://" + SimulatedCluster.peerAddress(id)).build();
            assertThat(cluster(others.getFirst()).memberAdd(request).getMembersList()).hasSize(id);
        }
    }

    @Test
    void addsAMemberThatThenStartsAndVotes() {
        var servers = members.three();
        var cluster = cluster(follower(servers));
        var address = SimulatedCluster.peerAddress(4);

        var added = cluster.memberAdd(add("http://" + address).build());
        assertThat(added.getMember().getID()).isEqualTo(4);
        assertThat(added.getMember().getName()).isEmpty();
        assertThat(added.getMember().getPeerURLsList()).containsExactly("http://" + address);
        assertThat(added.getMembersList()).hasSize(4).contains(added.getMember());

        var joined = members.start(VirtualMembers.joining(4, servers));
        members.await(() -> !cluster.memberList(linearizable()).getMembers(3).getName().isEmpty());
        assertThat(joined.state().membership().isVoter(MemberId.of(4))).isTrue();
        var listed = cluster.memberList(linearizable()).getMembers(3);
        assertThat(listed.getIsLearner()).isFalse();
        assertThat(listed.getName()).isEqualTo("member-4");
    }

    @Test
    void promotesALearnerOnceItIsInSync() {
        var servers = members.three();
        var cluster = cluster(follower(servers));
        var address = SimulatedCluster.peerAddress(4);
        var learner = add("http://" + address).setIsLearner(true).build();
        var id = cluster.memberAdd(learner).getMember().getID();
        var promote = MemberPromoteRequest.newBuilder().setID(id).build();

        assertThatThrownBy(() -> cluster.memberPromote(promote))
                .hasMessage(
                        "FAILED_PRECONDITION: etcdserver: can only promote a learner member which"
                                + " is in sync with leader");

        members.start(VirtualMembers.joining(id, servers));
        members.await(() -> succeeds(() -> cluster.memberPromote(promote)));
        assertThatThrownBy(() -> cluster.memberPromote(promote))
                .hasMessage("FAILED_PRECONDITION: etcdserver: can only promote a learner member");
        assertThat(cluster.memberList(linearizable()).getMembersList())
                .noneMatch(Member::getIsLearner);
    }

    /// Retries until the learner is in sync, as provisioning tools do.
    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (StatusRuntimeException rejected) {
            if (rejected.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw rejected;
            }
            return false;
        }
    }

    @Test
    void movesAndRemovesMembers() {
        var servers = members.three();
        var cluster = cluster(follower(servers));
        var id = cluster.memberAdd(add("http://127.0.0.1:1").build()).getMember().getID();

        var moved = cluster.memberUpdate(update(id, "http://127.0.0.1:2"));
        assertThat(moved.getMembers(3).getPeerURLsList()).containsExactly("http://127.0.0.1:2");

        var remove = MemberRemoveRequest.newBuilder().setID(id).build();
        assertThat(cluster.memberRemove(remove).getMembersList()).hasSize(3);
        assertThatThrownBy(() -> cluster.memberRemove(remove))
                .hasMessage("NOT_FOUND: etcdserver: member not found");
        assertThat(cluster.memberAdd(add("http://127.0.0.1:1").build()).getMember().getID())
                .isEqualTo(id + 1);
    }

    @Test
    void removesTheLeaderThroughAFollower() {
        var servers = members.three();
        var leader = members.leader(servers);
        var remove = MemberRemoveRequest.newBuilder().setID(leader.id().value()).build();

        var reply = cluster(follower(servers)).memberRemove(remove);

        assertThat(reply.getMembersList()).hasSize(2);
    }

    /// The other two members would be no majority of two voters.
    @Test
    void removesNoMemberThatIsNeededForAMajority() {
        var servers = members.three();
        var others = members.followers(servers);
        var id = others.getFirst().id().value();
        members.stop(others.getLast());
        var cluster = cluster(others.getFirst());
        var remove = MemberRemoveRequest.newBuilder().setID(id).build();
        members.advance(SILENCE);

        assertThatThrownBy(() -> cluster.memberRemove(remove))
                .hasMessage("UNAVAILABLE: etcdserver: unhealthy cluster");
    }

    @Test
    void rejectsWithEtcdsErrors() {
        var server = members.alone();
        var cluster = cluster(server);
        var wrong = "INVALID_ARGUMENT: etcdserver: given member URLs are invalid";
        var taken = "FAILED_PRECONDITION: etcdserver: Peer URLs already exists";
        var unknown = "NOT_FOUND: etcdserver: member not found";

        assertThatThrownBy(() -> cluster.memberAdd(add("127.0.0.1:2").build())).hasMessage(wrong);
        assertThatThrownBy(() -> cluster.memberAdd(add("http://nowhere").build()))
                .hasMessage(wrong);
        assertThatThrownBy(() ->
                        cluster.memberAdd(add("http://%s:1".formatted("x".repeat(70_000))).build()))
                .hasMessage(wrong);
        assertThatThrownBy(() -> cluster.memberAdd(MemberAddRequest.getDefaultInstance()))
                .hasMessage(wrong);
        assertThatThrownBy(() -> cluster.memberUpdate(update(1, "http://"))).hasMessage(wrong);
        assertThatThrownBy(() ->
                        cluster.memberAdd(
                                add("http://" + server.config().node().advertised()).build()))
                .hasMessage(taken);
        assertThatThrownBy(() -> cluster.memberUpdate(update(9, "http://127.0.0.1:9")))
                .hasMessage(unknown);
        assertThatThrownBy(() -> cluster.memberPromote(MemberPromoteRequest.getDefaultInstance()))
                .hasMessage(unknown);
        assertThatThrownBy(() ->
                        cluster.memberRemove(MemberRemoveRequest.newBuilder().setID(1).build()))
                .hasMessage(
                        "FAILED_PRECONDITION: etcdserver: re-configuration failed due to not enough"
                                + " started members");
    }

    private static MemberAddRequest.Builder add(String url) {
        return MemberAddRequest.newBuilder().addPeerURLs(url);
    }

    private static MemberUpdateRequest update(long id, String url) {
        return MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build();
    }

    private static MemberListRequest linearizable() {
        return MemberListRequest.newBuilder().setLinearizable(true).build();
    }
}
