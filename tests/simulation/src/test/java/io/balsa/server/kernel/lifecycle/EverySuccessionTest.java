package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.lifecycle.Deployment.History;
import io.balsa.server.kernel.lifecycle.Deployment.Read;
import io.balsa.server.kernel.lifecycle.Deployment.Way;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.restore.RestoredStore.Options;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedObjectStore.Conditions;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.MemberAddress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Every way to put a new cluster in the place of another, in every way to configure one: at most
/// one of them serves, and a member that waits names both remedies.
class EverySuccessionTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    private static final Map<String, String> BACKUP = Map.of("backup.url", "backups");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    /// The first member leads, so the others are in an election when it starts again.
    @ParameterizedTest
    @EnumSource
    void aMemberThatIsRestoredAloneWaitsUntilTheOthersAreStopped(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.THREE);
        var first = deployment.first;

        deployment.restore(first, List.of(first), Options.DEFAULT);
        first.start();
        assertWaitsBesideTheOthers(deployment, "empty this data directory", "stop its members");

        deployment.others.forEach(SimulatedServer::crash);
        if (way == Way.DISCOVERY) {
            deployment.others.forEach(SimulatedServer::wipe);
            deployment.others.forEach(SimulatedServer::start);
        }
        assertServesAll(deployment, first);
    }

    @Test
    void aRestoredMemberThatKnowsNoPeersIsCalledByThem() throws Exception {
        var deployment = new Deployment(members, Way.IDS, History.GROWN);

        deployment.restore(deployment.first, List.of(deployment.first), Options.DEFAULT);
        deployment.first.start();

        assertWaitsBesideTheOthers(deployment, "stop its members");
    }

    @ParameterizedTest
    @EnumSource
    void aMemberIsNotForcedBesideAMajorityAndCanReturnToIt(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.THREE);
        var first = deployment.first;

        first.crash();
        first.forceNewCluster();
        assertWaitsBesideTheOthers(deployment, "without cluster.force_new", "stop its members");

        first.crash();
        first.start();
        assertServesAll(deployment, first);
        assertOneCluster(deployment);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFewLostRequestsDoNotEndTheWait(boolean isRestored) throws Exception {
        var deployment = new Deployment(members, Way.IDS, History.THREE);
        var first = deployment.first;
        first.crash();
        members.advance(A_WHILE);
        if (isRestored) {
            deployment.restore(first, List.of(first), Options.DEFAULT);
            first.start();
        } else {
            first.forceNewCluster();
        }
        members.advance(A_WHILE);

        members.cluster().cutJoinRequests((_, _) -> true);
        members.advance(Duration.ofMillis(1_200));
        members.cluster().cutJoinRequests((_, _) -> false);

        assertWaitsBesideTheOthers(deployment, "stop its members");
    }

    @ParameterizedTest
    @EnumSource(names = {"IDS", "LIST"})
    void allMembersCanBeRestoredOneAfterAnother(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.THREE);
        var old = clusterOf(deployment.first);
        var voters = deployment.all();

        for (var member : voters) {
            deployment.restore(member, voters, Options.DEFAULT);
            member.start();
            members.advance(A_WHILE);
        }

        voters.forEach(member -> assertServesAll(deployment, member));
        assertOneCluster(deployment);
        assertThat(clusterOf(deployment.first)).isNotEqualTo(old);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "3, 10", "2, 10", "1, 10"})
    void membersThatWereRestoredAlikeFormOneCluster(int restored, int pauseSeconds)
            throws Exception {
        var deployment = new Deployment(members, Way.DISCOVERY, History.THREE);
        deployment.crash();
        var all = deployment.all().reversed();
        for (var member : all.subList(0, restored)) {
            deployment.restore(member, List.of(member), Options.DEFAULT);
        }
        all.subList(restored, all.size()).forEach(SimulatedServer::wipe);

        for (var member : all) {
            assertThat(all).noneMatch(deployment::serves);
            member.start();
            members.advance(Duration.ofSeconds(pauseSeconds));
        }

        all.forEach(member -> assertServesAll(deployment, member));
        assertOneCluster(deployment);
    }

    @Test
    void membersThatWereRestoredDifferentlyAreRefused() throws Exception {
        var deployment = new Deployment(members, Way.DISCOVERY, History.THREE);
        deployment.crash();
        for (var member : deployment.all()) {
            var keepsRevisions = member.equals(deployment.first);
            var options = new Options(keepsRevisions, null, Duration.ZERO, false);
            deployment.restore(member, List.of(member), options);
        }

        deployment.all().forEach(SimulatedServer::start);
        members.advance(A_WHILE);

        assertThat(deployment.all())
                .noneMatch(deployment::serves)
                .anyMatch(member -> member.refusal().contains("different data"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void ofMembersThatWereAllForcedOneServes(int pauseSeconds) throws Exception {
        var deployment = new Deployment(members, Way.IDS, History.THREE);
        deployment.crash();

        for (var member : deployment.all()) {
            member.forceNewCluster();
            members.advance(Duration.ofSeconds(pauseSeconds));
        }
        members.advance(A_WHILE);

        assertThat(deployment.all()).filteredOn(deployment::serves).hasSize(1);
        assertThat(deployment.all())
                .filteredOn(member -> !deployment.serves(member))
                .allMatch(member ->
                        (member.refusal() + member.reasonForWaiting()).contains("data directory"));
    }

    @ParameterizedTest
    @CsvSource({
        "IDS, ALONE",
        "IDS, THREE",
        "LIST, ALONE",
        "LIST, THREE",
        "DISCOVERY, ALONE",
        "DISCOVERY, THREE"
    })
    void emptyMembersFoundNoClusterBesideItsBackup(Way way, History history) throws Exception {
        var deployment = new Deployment(members, way, history, BACKUP);
        var objects = members.cluster().objectStore();
        members.advance(A_WHILE);
        deployment.crash();
        deployment.all().forEach(SimulatedServer::wipe);

        deployment.all().forEach(SimulatedServer::start);
        for (var conditions : List.of(Conditions.GOOD, Conditions.DOWN)) {
            objects.setConditions(conditions);
            members.advance(A_WHILE);
            assertThat(deployment.all()).noneMatch(deployment::serves);
            assertThat(deployment.first.reasonForWaiting())
                    .contains("restore.from", "a new backup.url");
            objects.objects().clear();
        }

        objects.setConditions(Conditions.GOOD);
        members.await(() -> deployment.serves(deployment.first));
    }

    /// `etcdutl` gives a cluster an id that says nothing about its name.
    @Test
    void aBackupIsRecognizedWhateverIdItsClusterHad() throws Exception {
        var deployment = new Deployment(members, Way.LIST, History.ALONE);
        var first = deployment.first;
        var content = members.cluster().ledger().store().content();
        var settings = deployment.settings(1, 1, History.ALONE);
        settings.putAll(BACKUP);
        first.crash();
        first.wipe();
        first.disk().powerOn();
        first.configure(settings);
        first.restore(
                new RestoredStore(content, Options.DEFAULT, Progress.IGNORED),
                new TreeMap<>(Map.of(MemberId.of(1), SimulatedCluster.peerAddress(1))),
                new Identity(0x1234_5678_0000_0002L, MemberId.of(1)));
        first.start();
        members.advance(A_WHILE);
        assertServesAll(deployment, first);

        first.crash();
        first.wipe();
        first.start();
        members.advance(A_WHILE);

        assertThat(first.reasonForWaiting()).contains("restore.from", "a new backup.url");
    }

    @Test
    void noClientInitializesAClusterBesideItsBackup() throws Exception {
        var deployment = new Deployment(members, Way.INIT, History.ALONE, BACKUP);
        members.advance(A_WHILE);
        deployment.crash();
        deployment.first.wipe();
        deployment.first.start();
        members.advance(A_WHILE);

        var admin = AdminServiceGrpc.newBlockingStub(members.channel(deployment.first));
        var self =
                MemberAddress.newBuilder().setId(1).setPeerAddress(SimulatedCluster.peerAddress(1));

        assertThatThrownBy(() -> admin.init(InitRequest.newBuilder().addMembers(self).build()))
                .hasMessageContainingAll("balsa restore", "a new backup.url");
    }

    @Test
    void aSoleMemberWhoseConfiguredPeersServeAnUnrelatedClusterSaysSo() {
        var unrelated = new TreeMap<>(VirtualMembers.settings(2, 0, Map.of()));
        unrelated.putAll(Map.of("cluster.join", "false", "cluster.bootstrap", "true"));
        var settings = new TreeMap<>(VirtualMembers.settings(1, 1, Map.of()));
        var sole = members.start(settings);
        members.start(unrelated);
        members.advance(A_WHILE);

        settings.put("cluster.peers", "2=" + SimulatedCluster.peerAddress(2));
        sole.configure(settings);
        members.restart(sole);
        members.advance(A_WHILE);

        assertThat(http.get(sole, "/cluster/health")).contains("SEPARATE_CLUSTERS");
    }

    @ParameterizedTest
    @EnumSource(names = {"IDS", "DISCOVERY"})
    void aBackupDoesNotKeepAnEmptyMemberFromItsRunningCluster(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.THREE, BACKUP);
        members.advance(A_WHILE);

        deployment.first.crash();
        deployment.first.wipe();
        deployment.first.start();

        assertServesAll(deployment, deployment.first);
    }

    @ParameterizedTest
    @EnumSource(names = {"IDS", "LIST"})
    void aSoleInitialMemberThatHasLostItsDiskNeverServesAnEmptyStore(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.GROWN);
        var first = deployment.first;
        var cluster = clusterOf(first);
        first.crash();
        first.wipe();

        first.start();
        members.runUntil(() -> first.isUp() || !first.refusal().isEmpty());

        assertThat(first.refusal()).contains(Long.toHexString(cluster), "join again");
        assertServesAll(deployment, deployment.others.getFirst());
    }

    @Test
    void aNewSoleMemberWaitsAtMostThreeSeconds() {
        members.alone();

        assertThat(members.now()).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
    }

    private void assertWaitsBesideTheOthers(Deployment deployment, String... remedies) {
        members.advance(A_WHILE);
        assertThat(deployment.first.isUp()).isFalse();
        assertThat(deployment.first.reasonForWaiting()).contains(remedies);
        deployment.others.forEach(member -> assertServesAll(deployment, member));
    }

    private void assertServesAll(Deployment deployment, SimulatedServer member) {
        members.await(() -> deployment.serves(member));
        assertThat(deployment.readAll(member)).containsOnly(Read.RIGHT);
    }

    private static void assertOneCluster(Deployment deployment) {
        assertThat(deployment.all())
                .extracting(EverySuccessionTest::clusterOf)
                .containsOnly(clusterOf(deployment.first));
    }

    private static long clusterOf(SimulatedServer member) {
        return requireNonNull(member.identity()).cluster();
    }
}
