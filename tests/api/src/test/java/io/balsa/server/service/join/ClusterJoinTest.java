package io.balsa.server.service.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.server.VirtualMembers;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.pipeline.AuditSink;
import io.balsa.server.startup.ClusterId;
import io.balsa.simulator.cluster.JoinNetwork;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberRemoveRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.event.Level;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;

class ClusterJoinTest {
    private static final Address OWN = Address.parse(SimulatedCluster.peerAddress(4));
    private static final String TOKEN = "the-admin-token-of-the-test";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private ClusterJoin through(List<SimulatedServer> servers) {
        return new ClusterJoin(
                members.client().process(),
                new JoinNetwork(members.cluster(), new SplittableRandom(1), 0),
                servers.stream().map(server -> server.config().node().advertised()).toList());
    }

    private Future<Identity> add(
            List<SimulatedServer> servers, String name, Address own, String token) {
        var peers = servers.stream().map(server -> server.config().node().advertised()).toList();
        var network = new JoinNetwork(members.cluster(), new SplittableRandom(1), 0);
        return new ClusterDiscovery(
                        members.client().process(),
                        network,
                        new Applicant(name, own, peers, 0, token),
                        0,
                        0)
                .start()
                .thenApply(ClusterDiscovery.Result::identity);
    }

    private static Identity identity(SimulatedServer any, long id) {
        return new Identity(ClusterId.of(any.config()), MemberId.of(id));
    }

    private long memberAdd(SimulatedServer server) {
        var request = MemberAddRequest.newBuilder().addPeerURLs("http://" + OWN).build();
        return ClusterGrpc.newBlockingStub(members.channel(server))
                .memberAdd(request)
                .getMember()
                .getID();
    }

    private void awaitNames(SimulatedServer server, int count) {
        members.await(() -> server.running().member().store().members().size() == count);
    }

    private void assertFails(Future<?> join, String message) {
        assertThatThrownBy(() -> members.await(join))
                .cause()
                .isInstanceOf(JoinFailure.class)
                .hasMessageContaining(message);
    }

    @Test
    void anAddedMemberLearnsItsIdWhileAnotherMemberIsDown() {
        var servers = members.three();
        var id = memberAdd(servers.getFirst());
        members.stop(servers.getFirst());

        assertThat(members.await(through(servers).asAdded(OWN::equals)))
                .isEqualTo(identity(servers.getFirst(), id));
    }

    @Test
    void waitsToBeAdded() {
        var server = members.alone();
        var join = through(List.of(server)).asAdded(OWN::equals);
        members.advance(Duration.ofSeconds(3));

        memberAdd(server);

        assertThat(members.await(join)).isEqualTo(identity(server, 2));
    }

    @Test
    void keepsTryingWhileNoMemberResponds() {
        var servers = members.three();
        var id = memberAdd(servers.getFirst());
        members.stop(servers.getFirst());
        var join = through(List.of(servers.getFirst())).asAdded(OWN::equals);
        members.advance(Duration.ofSeconds(30));

        servers.getFirst().start();

        assertThat(members.await(join)).isEqualTo(identity(servers.getFirst(), id));
    }

    @Test
    void saysThatItWasNotAddedOrThatNoMemberResponds() {
        var server = members.alone();
        assertFails(through(List.of(server)).asAdded(OWN::equals), "'etcdctl member add'");

        members.stop(server);
        assertFails(through(List.of(server)).asAdded(OWN::equals), "10.0.0.1:2380: no response");
    }

    @Test
    void takesNoIdFromAMemberThatHasMissedItsRemoval() {
        var servers = members.three();
        var leader = members.leader(servers);
        var stale = members.followers(servers).getFirst();
        var removed = memberAdd(stale);
        members.advance(Duration.ofSeconds(1));
        members.separate(stale);
        ClusterGrpc.newBlockingStub(members.channel(leader))
                .memberRemove(MemberRemoveRequest.newBuilder().setID(removed).build());
        var id = memberAdd(leader);

        var join = through(List.of(stale)).asAdded(OWN::equals);
        members.advance(Duration.ofSeconds(3));
        members.heal();

        assertThat(members.await(join)).isEqualTo(identity(leader, id));
    }

    @Test
    void addsItselfOnlyOnceAndIsPromoted() {
        var servers = members.three();

        for (var start = 0; start < 2; start++) {
            assertThat(members.await(add(servers, "d", OWN, "")))
                    .isEqualTo(identity(servers.getFirst(), 4));
        }

        var joined = members.start(VirtualMembers.joining(4, servers));
        members.await(() -> joined.state().membership().voters().size() == 4);
        assertThat(joined.state().membership().learners()).isEmpty();
    }

    @Test
    void aMemberThatHasLostItsDataDoesNotGetItsIdAgain() {
        var servers = members.three();
        awaitNames(servers.getFirst(), 3);
        var lost = servers.getLast().config().node().advertised();
        var join = through(servers.subList(0, 1));
        var error = "member 3 has already been bootstrapped";

        assertFails(join.asAdded(lost::equals), error);
        assertFails(add(servers, "c", lost, ""), error);
        assertFails(join.checkIsNew(identity(servers.getFirst(), 3)), error);
    }

    @Test
    void onlyTwoMembersThatNeverStartCanAddThemselves() {
        var servers = members.three();
        for (var port = 1; port <= 4; port++) {
            var _ = add(servers, "new-" + port, OWN.withPort(port), "");
        }
        members.advance(Duration.ofSeconds(5));

        assertThat(servers.getFirst().state().membership().learners()).hasSize(2);
    }

    @Test
    void rejectsANameThatIsTaken() {
        var server = members.alone();
        awaitNames(server, 1);

        assertFails(add(List.of(server), "member-1", OWN, ""), "is already named");
    }

    @Test
    void anInitialMemberStartsUnlessAnotherClusterIsRunning() {
        var server = members.start(VirtualMembers.settings(1, 3, Map.of()));
        members.await(through(List.of(server)).checkIsNew(identity(server, 2)));
        members.start(VirtualMembers.settings(2, 3, Map.of()));
        members.start(VirtualMembers.settings(3, 3, Map.of()));
        awaitNames(server, 3);

        assertFails(
                through(List.of(server)).checkIsNew(new Identity(7, MemberId.of(1))),
                "is already running");
    }

    @Test
    void needsTheAdminTokenIfThereIsOne() {
        members.cluster().setAdminToken(TOKEN);
        var server = members.alone();

        assertFails(add(List.of(server), "d", OWN, ""), "may not add itself");
        assertFails(add(List.of(server), "d", OWN, "another-token"), "may not add itself");
        assertThat(server.state().membership().members()).hasSize(1);
        assertThat(members.await(add(List.of(server), "d", OWN, TOKEN)))
                .isEqualTo(identity(server, 2));
    }

    @Test
    void auditsAdditionsAndALimitedNumberOfRejections() {
        var lines = new ArrayList<String>();
        members.cluster().setAdminToken(TOKEN);
        members.cluster().auditTo(_ -> new Recorder(lines));
        var server = members.alone();

        for (var attempt = 0; attempt < 200; attempt++) {
            assertFails(add(List.of(server), "d", OWN, ""), "may not add itself");
        }
        members.await(add(List.of(server), "d", OWN, TOKEN));

        var start = "anonymous at a joining process: join as " + OWN;
        assertThat(lines).hasSizeLessThan(200).endsWith(start + ": allowed");
        assertThat(lines.getFirst()).startsWith(start + ": rejected: this member may not add");
    }

    private record Recorder(List<String> lines) implements AuditSink {
        @Override
        public boolean isEnabled(Level level) {
            return true;
        }

        @Override
        public void write(Level level, String line) {
            lines.add(line);
        }
    }

    @Test
    void withAuthenticationOnlyAnAddedMemberJoinsThroughAnOpenPeerPort() {
        var server = members.alone();
        memberAdd(server);
        var auth = AuthGrpc.newBlockingStub(members.channel(server));
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("p").build());
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());

        assertFails(add(List.of(server), "e", OWN.withPort(1), ""), "may not add itself");
        assertThat(members.await(add(List.of(server), "d", OWN, "")))
                .isEqualTo(identity(server, 2));
    }
}
