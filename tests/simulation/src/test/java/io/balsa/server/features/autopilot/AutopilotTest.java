package io.balsa.server.features.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.JoinNetwork;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.ClusterHealth;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Members that all have the same join addresses, and no operator.
class AutopilotTest {
    private static final Duration A_WHILE = Duration.ofSeconds(8);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final Map<String, String> shared =
            new HashMap<>(
                    Map.of(
                            "cluster.join_addrs",
                            JoinNetwork.DNS_NAME.toString(),
                            "cluster.expected_voters",
                            "3",
                            "autopilot.stabilization_secs",
                            "2"));

    private SimulatedServer add(String name, int priority) {
        return members.add(settings(members.cluster().members().size() + 1, name, priority));
    }

    private Map<String, String> settings(int number, String name, int priority) {
        var settings = new HashMap<>(shared);
        settings.put("node.name", name);
        settings.put("node.listen_addr", SimulatedCluster.peerAddress(number));
        settings.put("http.listen_addr", SimulatedCluster.clientAddress(number));
        settings.put("raft.priority", Integer.toString(priority));
        return settings;
    }

    private List<SimulatedServer> add(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> add("m" + members.cluster().members().size(), 100))
                .toList();
    }

    private List<SimulatedServer> start(List<SimulatedServer> servers) {
        servers.forEach(SimulatedServer::switchOn);
        awaitVoters(members.cluster().members().size());
        return servers;
    }

    private void awaitVoters(int count) {
        members.await(() -> {
            var leader = members.cluster().leader();
            return leader != null
                    && members.cluster().isHealthy()
                    && members.cluster().activeMembers().size() == count
                    && leader.state().membership().voters().size() == count
                    && leader.running()
                            .kernel()
                            .store()
                            .members()
                            .keySet()
                            .equals(leader.state().membership().voters());
        });
    }

    private static void wipe(SimulatedServer server) {
        server.crash();
        server.wipe();
        server.start();
    }

    @Test
    void createsNoClusterUntilEveryAddressResponds() {
        var servers = add(4);
        servers.subList(0, 3).forEach(SimulatedServer::start);
        members.advance(A_WHILE);
        assertThat(servers).allMatch(server -> server.identity() == null);

        start(servers);
    }

    @Test
    void promotesALearnerAfterTheStabilizationTime() {
        start(add(3));
        var learner = add(1).getFirst();
        learner.start();
        members.await(() -> learner.isUp() && learner.state().logTrust() == LogTrust.PROVEN);
        var caughtUp = members.now();

        members.await(() -> learner.state().membership().isVoter(learner.id()));

        assertThat(members.now().minus(caughtUp))
                .isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(3));
    }

    @Test
    void aWipedMemberReplacesItsFormerSelf() {
        var wiped = start(add(3)).getFirst();

        wipe(wiped);

        awaitVoters(3);
        assertThat(wiped.id()).isEqualTo(MemberId.of(4));
    }

    @Test
    void theClusterIsDegradedUntilAReplacementVotes() {
        shared.put("autopilot.stabilization_secs", "10");
        var servers = start(add(3));
        var wiped = servers.getLast();
        wipe(wiped);
        members.await(() -> wiped.isUp() && wiped.state().logTrust() == LogTrust.PROVEN);
        members.advance(Duration.ofSeconds(3));

        for (var server : servers) {
            var verdict = server.running().kernel().health().verdict();
            assertThat(verdict.getStatus()).isEqualTo(ClusterHealth.Status.DEGRADED);
            assertThat(verdict.getProblemsList())
                    .extracting(ClusterHealth.Problem::getDescription)
                    .containsExactly("Member 4 does not count toward the quorum yet.");
        }

        var health = wiped.running().kernel().health();
        members.runUntil(() -> health.verdict().getStatus() == ClusterHealth.Status.HEALTHY);
        assertThat(health.verdict().getFailuresTolerated()).isOne();
    }

    @Test
    void anOlderCopyCatchesUpUnderItsId() {
        var follower = members.followers(start(add(3))).getFirst();
        var id = follower.id();
        var copy = follower.copyData();
        start(add(1));

        follower.crash();
        copy.run();
        follower.start();

        members.await(() -> follower.state().logTrust() != LogTrust.PROVEN);
        awaitVoters(4);
        assertThat(follower.id()).isEqualTo(id);
    }

    /// The first TLS handshake of a new JVM can take longer than an election timeout.
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void anOlderCopyOfASoleVoterDoesNotLeadBesideItsCluster(int responseMillis) {
        shared.put("cluster.expected_voters", "1");
        shared.put("raft.heartbeat_interval_ms", "20");
        shared.put("raft.election_timeout_ms", "200");
        var initial = start(add(1)).getFirst();
        var copy = initial.copyData();
        var others = start(add(2)).stream().map(other -> requireNonNull(other.process())).toList();

        initial.crash();
        copy.run();
        others.forEach(SimulatedRuntime::pause);
        initial.start();
        members.advance(Duration.ofMillis(responseMillis));
        others.forEach(SimulatedRuntime::resume);

        members.await(() -> initial.state().leader() != null);

        assertThat(initial.state().leader()).isNotEqualTo(initial.id());
        awaitVoters(3);
        assertThat(initial.id()).isEqualTo(MemberId.of(1));
    }

    @Test
    void aSoleVoterStartsWhileItsJoinAddressesAreDown() {
        shared.put("cluster.expected_voters", "1");
        var initial = start(add(1)).getFirst();
        add(2);

        initial.crash();
        initial.start();

        awaitVoters(1);
    }

    @Test
    void aClusterDoesNotGrowWhileItsInitialMemberWouldFoundAnother() {
        shared.put("cluster.expected_voters", "1");
        shared.put("cluster.join_addrs", SimulatedCluster.peerAddress(1));
        var initial = start(add(1)).getFirst();
        var newcomer = add(1).getFirst();
        newcomer.start();
        members.advance(A_WHILE);
        assertThat(newcomer.identity()).isNull();

        initial.crash();
        shared.put("cluster.expected_voters", "2");
        initial.configure(settings(1, initial.config().name(), 100));
        initial.start();

        awaitVoters(2);
    }

    @Test
    void aSecondProcessTakesANameOnlyOnceItsHolderIsGone() {
        var holder = start(add(3)).getLast();
        var twin = add(holder.config().name(), 100);
        twin.start();
        members.advance(A_WHILE);
        assertThat(twin.identity()).isNull();

        holder.crash();
        members.await(twin::isUp);
        var former = holder.identity();
        holder.start();
        members.advance(A_WHILE);

        assertThat(members.cluster().activeMembers()).contains(twin).hasSize(3);
        assertThat(holder.identity()).as("it keeps its data").isEqualTo(former);
    }

    @Test
    void keepsDeadMembersByDefault() {
        var servers = start(add(4));
        servers.getLast().switchOff();

        members.advance(Duration.ofSeconds(30));

        assertThat(servers.getFirst().state().membership().voters()).hasSize(4);
    }

    @Test
    void scalesDownAndUpAgainWithStaleData() {
        shared.put("autopilot.remove_dead_after_secs", "3");
        var first = start(add(3)).getFirst();
        var more = start(add(2));

        more.forEach(SimulatedServer::switchOff);
        awaitVoters(3);
        first.crash();
        members.advance(A_WHILE);
        assertThat(requireNonNull(members.cluster().leader()).state().membership().voters())
                .hasSize(3);

        first.start();
        start(more);
        assertThat(more).map(each -> each.id().value()).containsExactlyInAnyOrder(6L, 7L);
    }

    @Test
    void aMemberThatAnOperatorRemovesStaysOutUntilItIsRestarted() {
        var servers = start(add(4));
        var leader = members.leader(servers);
        var removed = members.followers(servers).getFirst();
        members.advance(Duration.ofSeconds(2));
        members.await(leader.running().kernel().node().membership().remove(removed.id()));
        members.advance(A_WHILE);
        assertThat(leader.state().membership().members()).hasSize(3);

        members.restart(removed);

        awaitVoters(4);
    }

    @Test
    void theDataOfAnotherClusterIsKept() {
        var servers = start(add(4));
        var stale = servers.getLast();
        var identity = stale.identity();
        stale.switchOff();
        servers.subList(0, 3).forEach(SimulatedServer::crash);
        servers.subList(0, 3).forEach(AutopilotTest::wipe);
        members.await(() ->
                servers.stream()
                        .limit(3)
                        .allMatch(
                                each -> each.isUp() && each.state().logTrust() == LogTrust.PROVEN));

        stale.switchOn();
        members.advance(A_WHILE);

        assertThat(stale.identity()).isEqualTo(identity);
    }

    @Test
    void leadershipReturnsToTheHighestPriorityAndAvoidsTheArbiter() {
        var arbiter = add("arbiter", 0);
        var standby = add("standby", 50);
        var main = add("main", 100);
        var arbiterTerms = new AtomicInteger();
        members.cluster()
                .world()
                .afterEachEvent(() -> {
                    if (arbiter.isUp() && arbiter.state().role() instanceof Role.Leader) {
                        arbiterTerms.incrementAndGet();
                    }
                });
        start(List.of(arbiter, standby, main));
        assertThat(members.cluster().leader()).isEqualTo(main);
        members.advance(Duration.ofSeconds(2));

        members.stop(main);
        members.await(() -> standby.equals(members.cluster().leader()));
        main.start();

        members.await(() -> main.equals(members.cluster().leader()));
        assertThat(arbiterTerms).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void ofEqualPrioritiesTheLongestLogSucceedsALeaderThatStops(int lagging) {
        shared.put("cluster.expected_voters", "5");
        var servers =
                start(
                        IntStream.of(100, 50, 50, 0, 0)
                                .mapToObj(priority ->
                                        add("m" + members.cluster().members().size(), priority))
                                .toList());
        var leader = servers.getFirst();
        members.advance(A_WHILE);
        servers.get(lagging).host().machine().hangDisk();
        new StoreClient(members, leader).put("key", "value");
        members.advance(Duration.ofMillis(100));
        var began = members.now();

        members.stop(leader);

        assertThat(members.leader(servers.subList(1, 5))).isEqualTo(servers.get(3 - lagging));
        assertThat(members.now().minus(began)).isLessThan(Duration.ofMillis(500));
    }

    @Test
    void anArbiterThatAloneHasTheLastEntryLeadsBriefly() {
        var arbiter = add("arbiter", 0);
        var standby = add("standby", 100);
        var main = add("main", 100);
        start(List.of(arbiter, standby, main));
        standby.crash();
        members.restart(main);
        members.await(() ->
                main.equals(members.cluster().leader())
                        && main.state().lastEntry().equals(arbiter.state().lastEntry()));

        main.crash();
        standby.start();

        members.await(() -> standby.equals(members.cluster().leader()));
    }
}
