package io.balsa.server.kernel.join;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.pipeline.AuditSink;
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

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class ClusterJoinTest {
    private static final Address OWN = Address.parse(SimulatedCluster.peerAddress(4));
    private static final String TOKEN = "the-admin-token-of-the-test";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    @TempDir private Path directory;

    @BeforeEach
    void expectRefusals() {
        members.cluster().expectRefusals();
    }

    /// Starts a process without data and without an id.
    private SimulatedServer start(String name, Address own, Map<String, String> way) {
        return members.start(settings(name, own, way));
    }

    private static Map<String, String> settings(String name, Address own, Map<String, String> way) {
        var settings = new HashMap<>(way);
        settings.put("node.name", name);
        settings.put("node.listen_addr", own.toString());
        settings.put("http.listen_addr", own.withPort(own.port() + 10_000).toString());
        return settings;
    }

    private SimulatedServer listed(List<SimulatedServer> servers, Address own, boolean isAdded) {
        var others =
                servers.stream()
                        .map(each ->
                                "a%s=http://%s,"
                                        .formatted(each.id(), each.config().node().advertised()));
        var list = others.collect(joining()) + "z=http://" + own;
        return start(
                "z", own, Map.of("cluster.initial_members", list, "cluster.join", "" + isAdded));
    }

    private SimulatedServer asAdded(List<SimulatedServer> servers, Address own) {
        return listed(servers, own, true);
    }

    private SimulatedServer add(
            List<SimulatedServer> servers, String name, Address own, String token) {
        var peers = servers.stream().map(server -> server.config().node().advertised().toString());
        var way = new HashMap<>(Map.of("cluster.join_addrs", peers.collect(joining(","))));
        if (!token.isEmpty()) {
            way.put("admin.token_file", tokenFile(token).toString());
        }
        return start(name, own, way);
    }

    private Path tokenFile(String token) {
        try {
            return Files.writeString(directory.resolve(token), token);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Its identity. The process then ends, before it has contacted any member under that.
    private Identity joined(SimulatedServer process) {
        members.runUntil(process::isUp);
        members.cluster().decommission(process);
        return requireNonNull(process.identity());
    }

    private static Identity identity(SimulatedServer any, long id) {
        return new Identity(requireNonNull(any.identity()).cluster(), MemberId.of(id));
    }

    private long memberAdd(SimulatedServer server) {
        var request = MemberAddRequest.newBuilder().addPeerURLs("http://" + OWN).build();
        return ClusterGrpc.newBlockingStub(members.channel(server))
                .memberAdd(request)
                .getMember()
                .getID();
    }

    private void awaitNames(SimulatedServer server, int count) {
        members.await(() -> server.running().kernel().store().members().size() == count);
    }

    private void assertFails(SimulatedServer process, String message) {
        members.await(() -> !process.hasProcess());
        members.cluster().decommission(process);
        assertThat(process.refusal()).contains(message);
    }

    /// The response to its first request may be lost, and the next member may lack autopilot.
    @Test
    void aProcessWhoseNameIsReservedGetsItsIdAgainWithoutAutopilot() {
        var servers = members.three(Map.of("autopilot.enabled", "true"));
        awaitNames(servers.getFirst(), 3);
        var first = joined(add(servers, "z", OWN, ""));
        for (var server : servers) {
            server.configure(VirtualMembers.settings(server.id().value(), 3, Map.of()));
            members.restart(server);
        }

        assertThat(joined(add(servers, "z", OWN, ""))).isEqualTo(first);
    }

    @Test
    void anAddedMemberLearnsItsIdWhileAnotherMemberIsDown() {
        var servers = members.three();
        var id = memberAdd(servers.getFirst());
        members.stop(servers.getFirst());

        assertThat(joined(asAdded(servers, OWN))).isEqualTo(identity(servers.getFirst(), id));
    }

    @Test
    void waitsToBeAdded() {
        var server = members.alone();
        var join = asAdded(List.of(server), OWN);
        members.advance(Duration.ofSeconds(3));

        memberAdd(server);

        assertThat(joined(join)).isEqualTo(identity(server, 2));
    }

    @Test
    void keepsTryingWhileNoMemberResponds() {
        var servers = members.three();
        var id = memberAdd(servers.getFirst());
        members.stop(servers.getFirst());
        var join = asAdded(List.of(servers.getFirst()), OWN);
        members.advance(Duration.ofSeconds(30));

        servers.getFirst().start();

        assertThat(joined(join)).isEqualTo(identity(servers.getFirst(), id));
    }

    @Test
    void saysThatItWasNotAddedOrThatNoMemberResponds() {
        var server = members.alone();
        assertFails(asAdded(List.of(server), OWN), "'etcdctl member add'");

        members.stop(server);
        assertFails(asAdded(List.of(server), OWN), "10.0.0.1:2380: no response");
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

        var join = asAdded(List.of(stale), OWN);
        members.advance(Duration.ofSeconds(3));
        members.heal();

        assertThat(joined(join)).isEqualTo(identity(leader, id));
    }

    @Test
    void addsItselfOnlyOnceAndIsPromoted() {
        var servers = members.three();

        for (var start = 0; start < 2; start++) {
            assertThat(joined(add(servers, "d", OWN, "")))
                    .isEqualTo(identity(servers.getFirst(), 4));
        }

        var started = members.start(VirtualMembers.joining(4, servers));
        members.await(() -> started.state().membership().voters().size() == 4);
        assertThat(started.state().membership().learners()).isEmpty();
    }

    @Test
    void aMemberThatHasLostItsDataDoesNotGetItsIdAgain() {
        var servers = members.three();
        awaitNames(servers.getFirst(), 3);
        var lost = servers.getLast().config().node().advertised();
        members.cluster().decommission(servers.getLast());
        var error = "member 3 has already been bootstrapped";

        assertFails(asAdded(servers.subList(0, 1), lost), error);
        assertFails(add(servers, "c", lost, ""), error);
        assertFails(listed(servers.subList(0, 2), lost, false), error);
    }

    @ParameterizedTest
    @CsvSource({"production, true", "balsa, true", "staging, false"})
    void joinsNoClusterWithAnotherNameUnlessItWasGivenNone(String name, boolean joins) {
        var server = members.alone(Map.of("cluster.name", "production"));
        var peer = SimulatedCluster.peerAddress(1);

        var process = start("d", OWN, Map.of("cluster.join_addrs", peer, "cluster.name", name));
        members.advance(Duration.ofSeconds(10));

        assertThat(server.state().membership().members()).hasSize(joins ? 2 : 1);
        assertThat(process.reasonForWaiting().contains("another name")).isEqualTo(!joins);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster.initial_members=nonsense",
                "cluster.initial_members=d=http://10.0.0.4:2380",
                "cluster.initial_members=x=https://x:1 cluster.join=true",
                "cluster.join_addrs=127.0.0.1:1",
                "cluster.bootstrap=true cluster.name=another"
            })
    void aMemberWithDataTakesItsIdsFromThereAndBootstrapsNothing(String changed) {
        var server = members.alone();
        var member = add(List.of(server), "d", OWN, "");
        members.await(() -> member.isUp() && member.state().appliedIndex() > 0);
        members.stop(member);
        var way = new HashMap<String, String>();
        for (var setting : changed.split(" ", -1)) {
            way.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        member.configure(settings("d", OWN, way));

        member.start();

        members.await(() -> member.isUp() && server.id().equals(member.state().leader()));
        assertThat(member.identity()).isEqualTo(identity(server, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theFirstMemberStillBootstrapsAfterACrashDuringItsFirstStart(int size) {
        for (var seed = 0; seed < 96; seed++) {
            var others = new VirtualMembers(seed);
            var first = others.add(VirtualMembers.settings(1, size, Map.of()));
            var operations = seed % 24;
            if (operations < 8) {
                first.startAndFail(operations);
            } else { // While it stores its ballot and the first entry.
                first.start();
                others.await(first::isUp);
                first.disk().losePowerAfter(operations - 8, first::crash);
                others.advance(Duration.ofMillis(50));
                first.crash();
            }

            first.start();
            for (var id = 2; id <= size; id++) {
                others.start(VirtualMembers.settings(id, size, Map.of()));
            }

            others.awaitLeader(first);
        }
    }

    @Test
    void onlyTwoMembersThatNeverStartCanAddThemselves() {
        var servers = members.three();
        members.cluster().onStart(members::separate);
        for (var port = 1; port <= 4; port++) {
            add(servers, "new-" + port, OWN.withPort(port), "");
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
        var early = listed(List.of(server), OWN, false);
        assertThat(joined(early).member().value()).isEqualTo(2);
        members.start(VirtualMembers.settings(2, 3, Map.of()));
        members.start(VirtualMembers.settings(3, 3, Map.of()));
        awaitNames(server, 3);

        assertFails(listed(List.of(server), OWN, false), "is already running");
    }

    @Test
    void needsTheAdminTokenIfThereIsOne() {
        members.cluster().setAdminToken(TOKEN);
        var server = members.alone();

        assertFails(add(List.of(server), "d", OWN, ""), "may not add itself");
        assertFails(
                add(List.of(server), "d", OWN, "another-token-of-the-test"), "may not add itself");
        assertThat(server.state().membership().members()).hasSize(1);
        assertThat(joined(add(List.of(server), "d", OWN, TOKEN))).isEqualTo(identity(server, 2));
    }

    @Test
    void onlyAnAddedMemberJoinsIfNoneMayAddItself() throws IOException {
        var secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef").toString();
        var server =
                members.alone(Map.of("cluster.secret_file", secret, "admin.self_join", "false"));
        var way =
                Map.of(
                        "cluster.secret_file",
                        secret,
                        "cluster.join_addrs",
                        SimulatedCluster.peerAddress(1));

        assertFails(start("d", OWN, way), "admin.self_join");
        assertThat(server.state().membership().members()).hasSize(1);
        memberAdd(server);

        assertThat(joined(start("d", OWN, way))).isEqualTo(identity(server, 2));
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
        joined(add(List.of(server), "d", OWN, TOKEN));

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
        assertThat(joined(add(List.of(server), "d", OWN, ""))).isEqualTo(identity(server, 2));
    }
}
