package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.lifecycle.Deployment.History;
import io.balsa.server.kernel.lifecycle.Deployment.Read;
import io.balsa.server.kernel.lifecycle.Deployment.Way;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Follows the advice that a member gives when it cannot go on, and arrives at a cluster that
/// serves.
@Tag("extended")
class RemediesTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private String health(SimulatedServer member) {
        return http.get(member, "/health");
    }

    private void assertServesAll(Deployment deployment, SimulatedServer member) {
        members.await(() -> deployment.serves(member));
        assertThat(deployment.readAll(member)).containsOnly(Read.RIGHT);
    }

    /// Returns what puts the copies back. That loses later writes, so members may refuse to go on.
    private Runnable copyMajority(List<SimulatedServer> majority) {
        members.cluster().expectRefusals();
        members.advance(Duration.ofSeconds(1));
        var copies = majority.stream().map(SimulatedServer::copyData).toList();
        return () -> copies.forEach(Runnable::run);
    }

    private void putFifty(SimulatedServer member) {
        IntStream.range(0, 50).forEach(i -> new StoreClient(members, member).put("key", "v" + i));
    }

    @ParameterizedTest
    @EnumSource(names = {"IDS", "LIST"})
    void aMemberThatHasFoundedAgainStopsAndKeepsItsData(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.GROWN);
        var first = deployment.first;
        var cluster = requireNonNull(first.identity()).cluster();
        first.crash();
        first.wipe();

        members.cluster().cutJoinRequests((_, _) -> !first.isUp() && first.refusal().isEmpty());
        first.start();
        members.advance(A_WHILE);

        assertThat(first.refusal()).contains("superseded", Long.toHexString(cluster));
        assertThat(requireNonNull(first.identity()).cluster()).isNotEqualTo(cluster);
        assertServesAll(deployment, deployment.others.getFirst());
        deployment.crash();
        first.start();
        members.advance(A_WHILE);
        assertThat(first.refusal()).as("without the others, too").contains("superseded");
    }

    @ParameterizedTest
    @EnumSource(names = {"FORCED", "RESTORED"})
    void aSuccessorStopsItsPredecessorAndNeverYieldsToIt(History history) throws Exception {
        var deployment = new Deployment(members, Way.IDS, history);

        deployment.others.forEach(SimulatedServer::start);
        members.advance(A_WHILE);

        assertServesAll(deployment, deployment.first);
        assertThat(deployment.others).allMatch(old -> old.refusal().contains("forced or restored"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a guess"})
    void aMemberWithoutALeaderServesNoDataToACallerThatIsNoMember(String ticket) throws Exception {
        var deployment = new Deployment(members, Way.IDS, History.THREE);
        deployment.others.forEach(SimulatedServer::crash);
        members.advance(A_WHILE);
        var read =
                JoinRequest.newBuilder()
                        .setAction(JoinRequest.Action.READ)
                        .setCluster(requireNonNull(deployment.first.identity()).cluster())
                        .setSnapshotPosition(0)
                        .setTicket(ByteString.copyFromUtf8(ticket));
        var response = new CompletableFuture<JoinResponse>();

        deployment.first.serve(read.build(), response::complete);

        assertThat(members.await(response).getPayloadsList()).isEmpty();
        assertThat(response.join().getError()).contains("only to a damaged member");
    }

    /// Its cluster has no leader that could add it again at once.
    @ParameterizedTest
    @EnumSource
    void anOlderCopyOfASoleVoterNeverLeadsOnceItKnowsOfItsRemoval(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.GROWN);
        var first = deployment.first;
        deployment.remove(first);
        deployment.others.getFirst().crash();
        members.advance(A_WHILE);
        deployment.olderCopy.run();
        first.configure(deployment.settings(1, 3, History.GROWN));

        first.switchOn();
        var end = members.now().plus(A_WHILE);
        members.runUntil(() ->
                members.now().compareTo(end) > 0
                        || (first.isUp() && first.state().leader() != null));

        assertThat(members.now()).isGreaterThan(end);
        deployment.others.getFirst().start();
        if (way == Way.DISCOVERY) {
            assertServesAll(deployment, first);
        } else {
            assertThat(first.refusal()).contains("superseded");
        }
    }

    /// The member that has all writes is reachable, but slower to campaign.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void anOlderCopyElectsNoLaggingMemberWhileAnotherKnowsBetter(int seed) {
        var others = new VirtualMembers(seed);
        var servers = others.three();
        var leader = others.leader(servers);
        var lagging = others.followers(servers).getFirst();
        var copied = others.followers(servers).getLast();
        lagging.crash();
        var olderCopy = copied.copyData();
        IntStream.range(0, 50).forEach(i -> new StoreClient(others, leader).put("key", "v" + i));
        others.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopy.run();
        leader.configure(
                VirtualMembers.settings(
                        leader.id().value(), 3, Map.of("raft.election_timeout_ms", "5000")));

        servers.forEach(SimulatedServer::start);
        others.advance(A_WHILE.multipliedBy(2));

        assertThat(new StoreClient(others, lagging).get("key", 0)).isEqualTo("v49");
    }

    /// It has purged the entries in which the logs differ, so Raft does not notice.
    @Test
    void aFollowerWithAnotherHistoryStopsThoughItsFirstRequestsToTheLeaderAreLost() {
        var servers = members.three();
        var intact = members.leader(servers);
        var others = members.followers(servers);
        var olderCopies = copyMajority(others);
        putFifty(intact);
        var trigger = intact.running().kernel().node().trigger();
        trigger.purge(members.await(trigger.snapshot()).index());
        members.advance(Duration.ofSeconds(2));
        others.forEach(SimulatedServer::crash);
        members.advance(A_WHILE);
        members.cluster().cutJoinRequests((from, to) -> from.equals(intact) || to.equals(intact));
        olderCopies.run();
        others.forEach(SimulatedServer::start);
        members.advance(A_WHILE);
        assertThat(intact.state().leader()).isNotNull().isNotEqualTo(intact.id());

        members.cluster().cutJoinRequests((_, _) -> false);
        members.advance(A_WHILE);

        assertThat(intact.refusal()).contains("writes are lost");
    }

    /// They do not know of its writes, so they go on to elect a leader without them.
    @Test
    void aMemberIgnoresPeersThatCallItButDoNotHearIt() {
        var servers = members.three();
        var intact = members.leader(servers);
        var others = members.followers(servers);
        var olderCopies = copyMajority(others);
        putFifty(intact);
        members.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopies.run();
        members.cluster().cutJoinRequests((from, _) -> from.equals(intact));

        servers.forEach(SimulatedServer::start);
        members.runUntil(() -> !intact.isUp() || intact.state().leader() != null);

        assertThat(intact.refusal()).contains("writes are lost");
    }

    /// It forgets its committed entry when a leader overwrites that, but keeps it as a milestone.
    @Test
    void aMemberThatHasStoppedUnheardTellsOfLostWritesAtItsNextStart() throws Exception {
        var servers = members.three();
        var intact = members.leader(servers);
        var others = members.followers(servers);
        var olderCopies = copyMajority(others);
        new StoreClient(members, intact).put("key", "lost");
        members.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopies.run();
        others.forEach(SimulatedServer::start);
        members.advance(A_WHILE);
        members.cluster().cutJoinRequests((from, _) -> from.equals(intact));
        intact.start();
        members.advance(A_WHILE);
        assertThat(intact.refusal()).contains("writes are lost");
        assertThat(http.get(others.getFirst(), "/cluster/health")).doesNotContain("WRITES_LOST");
        intact.disk().powerOn();
        new CommitRecord(intact.recoveryDisk()).forget();

        members.cluster().cutJoinRequests((_, _) -> false);
        intact.start();
        members.advance(A_WHILE);

        assertThat(http.get(others.getFirst(), "/cluster/health")).contains("WRITES_LOST");
    }

    /// Raft appends the entries of one leader of a term to those of the other. The followers have
    /// different numbers of those, which their terms do not show.
    @Test
    void ofTwoMembersThatHaveMixedTwoHistoriesOnlyTheLeaderGoesOn() {
        var servers = members.three();
        var intact = members.followers(servers).getFirst();
        var others = servers.stream().filter(server -> !server.equals(intact)).toList();
        var olderCopies = copyMajority(others);
        members.await(
                intact.running().kernel().node().membership().transferLeadership(intact.id()));
        putFifty(intact);
        var term = intact.state().term();
        others.forEach(SimulatedServer::crash);
        members.separate(intact);
        members.cluster().cutJoinRequests((from, to) -> from.equals(intact) || to.equals(intact));
        olderCopies.run();
        others.forEach(SimulatedServer::start);
        var ahead = members.leader(others);
        var behind = members.followers(others).getFirst();
        assertThat(ahead.state().term()).isEqualTo(term);
        new StoreClient(members, ahead).put("both", "v");
        behind.crash();
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("ahead")).build();
        var _ = KVGrpc.newFutureStub(members.channel(ahead)).put(put);
        members.advance(Duration.ofSeconds(1));
        ahead.crash();
        members.heal();
        for (var member : List.of(behind, ahead)) {
            member.start();
            members.advance(A_WHILE);
        }
        assertThat(intact.state().leader()).isEqualTo(intact.id());
        intact.crash();
        members.advance(A_WHILE);
        var leader = members.leader(others);
        var follower = members.followers(others).getFirst();

        members.cluster().cutJoinRequests((_, _) -> false);
        intact.start();
        members.advance(A_WHILE);

        assertThat(List.of(intact, follower))
                .allMatch(member -> member.refusal().contains("writes are lost"));
        assertThat(leader.isUp()).isTrue();
    }

    @Test
    void aMemberStopsForLostWritesOfWhoseCommitOnlyAnotherKnows() throws Exception {
        var settings =
                IntStream.rangeClosed(1, 5)
                        .mapToObj(id -> VirtualMembers.settings(id, 5, Map.of()));
        var servers = members.startAll(settings.toList());
        var witness = members.leader(servers);
        var unaware = members.followers(servers).getFirst();
        var older = members.followers(servers).subList(1, 4);
        members.advance(Duration.ofSeconds(1));
        var olderCopies = copyMajority(older);
        new StoreClient(members, witness).put("key", "lost");
        members.await(() -> unaware.state().log().durableIndex() == witness.state().commitIndex());
        unaware.crash();
        members.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopies.run();
        older.forEach(SimulatedServer::start);
        members.advance(A_WHILE);
        var leader = members.leader(older);
        // It hears the witness before it has given up waiting for the leader.
        members.cluster()
                .cutJoinRequests((from, to) ->
                        older.contains(from) && (to.equals(witness) || from.equals(leader)));

        witness.disk().powerOn();
        witness.disk().delete("ballot");
        witness.start();
        members.advance(Duration.ofSeconds(1));
        unaware.start();
        members.advance(A_WHILE);
        members.cluster().cutJoinRequests((_, _) -> false);
        members.advance(A_WHILE);

        assertThat(unaware.refusal()).contains("writes are lost");
    }

    /// A damaged member does not respond between its repair and its start.
    @Test
    void aMemberThatHasShownItsCommittedEntryStillCountsWhileItIsSilent() throws Exception {
        var servers = members.three();
        var leader = members.leader(servers);
        var others = members.followers(servers);
        members.advance(Duration.ofSeconds(1));
        others.getFirst().crash();
        var olderCopy = others.getLast().copyData();
        putFifty(leader);
        members.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopy.run();
        leader.disk().powerOn();
        leader.disk().delete("ballot");
        servers.forEach(SimulatedServer::start);
        members.advance(Duration.ofSeconds(3));

        leader.crash();
        members.advance(A_WHILE);

        assertThat(others).allMatch(each -> each.state().leader() == null);
        assertThat(health(others.getFirst())).contains("no voter that responds has it");
    }

    @ParameterizedTest
    @EnumSource
    void aSoleMemberWithoutItsLogGoesOnOnlyByForce(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.SHRUNK);
        var member = deployment.first;
        member.crash();
        member.disk().powerOn();
        for (var name : member.disk().list()) {
            if (name.endsWith(".log") || name.equals("ballot")) {
                member.disk().delete(name);
            }
        }

        member.start();
        members.advance(A_WHILE);
        assertThat(member.refusal())
                .contains("The log is missing", "force_new")
                .doesNotContain("remove");
        member.forceNewCluster();

        members.await(() -> deployment.serves(member));
        assertThat(deployment.readAll(member).subList(0, Deployment.KEYS - 2))
                .containsOnly(Read.RIGHT);
    }

    @ParameterizedTest
    @EnumSource
    void theSurvivorOfThreeGoesOnByForce(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.THREE);
        deployment.others.forEach(SimulatedServer::switchOff);
        members.advance(A_WHILE);

        var problems = deployment.first.running().kernel().health().verdict().toString();
        assertThat(problems).contains("force_new").doesNotContainIgnoringCase("replace");
        members.stopWithoutTransfer(deployment.first);
        deployment.first.forceNewCluster();

        assertServesAll(deployment, deployment.first);
    }

    @ParameterizedTest
    @CsvSource({"20, 1", "100, 1", "20, 200"})
    void aMemberWhoseWritesWereOverwrittenStopsAndTheClusterSaysSo(int lost, int later) {
        members.cluster().expectRefusals();
        var servers =
                members.three(
                        Map.of(
                                "snapshot.entries_max",
                                "50",
                                "internal.log_retention_entries",
                                "10"));
        var leader = members.leader(servers);
        var others = members.followers(servers);
        members.advance(Duration.ofSeconds(1));
        others.getLast().crash();
        var olderCopy = others.getFirst().copyData();
        IntStream.range(0, lost)
                .forEach(i -> new StoreClient(members, leader).put("lost" + i, "v"));
        members.advance(Duration.ofSeconds(2));
        servers.forEach(SimulatedServer::crash);
        olderCopy.run();
        others.forEach(SimulatedServer::start);
        var next = members.leader(others);
        IntStream.range(0, later)
                .forEach(i -> new StoreClient(members, next).put("later" + i, "v"));
        members.advance(Duration.ofSeconds(2));

        leader.start();
        members.advance(A_WHILE);

        assertThat(leader.refusal()).contains("acknowledged writes are lost", "salvage");
        assertThat(next.running().kernel().health().verdict().toString()).contains("WRITES_LOST");
    }

    @Test
    void twoMembersThatHaveLostTheirDisksDoNotElectALaggingSurvivor() {
        var servers = members.three();
        var survivor = members.followers(servers).getLast();
        members.advance(Duration.ofSeconds(1));
        survivor.crash();
        new StoreClient(members, members.leader(servers)).put("key", "value");
        servers.forEach(SimulatedServer::crash);
        var lost = servers.stream().filter(each -> !each.equals(survivor)).toList();
        lost.forEach(SimulatedServer::wipe);

        servers.forEach(SimulatedServer::start);
        members.advance(A_WHILE);

        assertThat(servers).allMatch(each -> each.state().leader() == null);
        assertThat(health(lost.getFirst())).contains("force_new");
    }

    @Test
    void aDirectoryWithNothingButValuesIsNotNew() throws Exception {
        var member = new Deployment(members, Way.IDS, History.ALONE).first;
        member.crash();
        member.disk().powerOn();
        for (var disk : List.of(member.disk(), member.recoveryDisk())) {
            for (var name : disk.list()) {
                disk.delete(name);
            }
        }

        member.start();
        members.advance(A_WHILE);

        assertThat(member.refusal()).contains("The log is missing", "salvage");
    }

    @Test
    void twoOfThreeInitialMembersSayWhyTheyWaitAndCanGoOnWithoutTheThird() {
        var two =
                VirtualMembers.settingsOfThree(Map.of()).stream()
                        .limit(2)
                        .map(members::start)
                        .toList();
        members.advance(A_WHILE);

        for (var member : two) {
            assertThat(health(member))
                    .contains(
                            SimulatedCluster.peerAddress(3), "fewer initial members", "force_new");
        }
        for (var member : two) {
            member.crash();
            member.wipe();
            member.configure(VirtualMembers.settings(member.id().value(), 2, Map.of()));
        }
        two.forEach(SimulatedServer::start);

        assertThat(new StoreClient(members, members.leader(two)).put("key", "value")).isEqualTo(2);
    }
}
