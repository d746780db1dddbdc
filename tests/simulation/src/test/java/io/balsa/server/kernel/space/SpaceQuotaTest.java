package io.balsa.server.kernel.space;

import static io.balsa.wire.v1.ClusterHealth.Status.DEGRADED;
import static io.balsa.wire.v1.ClusterHealth.Status.HEALTHY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.model.Quota;
import io.balsa.raft.model.MembershipChange;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AlarmMember;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.v1.ClusterHealth;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// `NOSPACE` comes before a majority's heap or disk is exhausted, says why, and ends by itself.
@Tag("extended")
class SpaceQuotaTest {
    private static final String FULL =
            "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
    private static final String VALUE = "x".repeat(10_000);
    private static final Map<String, String> SMALL_FILES = Map.of("internal.file_bytes", "65536");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    @Test
    void anEntryMustFitTheSmallestVoter() {
        var settings =
                VirtualMembers.settingsOfThree(Map.of("limits.request_bytes_max", "9000000"));
        settings.get(2).put("limits.index_bytes_max", "40000000");
        var client = new StoreClient(members, members.startAll(settings).getFirst());
        members.advance(Duration.ofSeconds(1));

        assertThatThrownBy(() -> client.put("key", "x".repeat(5_000_000)))
                .hasMessageContaining("too large");
        client.put("key", "x".repeat(4_900_000));
    }

    @Test
    void theIndexHasALimitOfItsOwn() {
        var server =
                members.alone(
                        Map.of(
                                "limits.store_bytes_max", "4294967296",
                                "limits.index_bytes_max", "20000"));
        var client = new StoreClient(members, server);

        assertThatThrownBy(() -> put(client, 200, "")).hasMessage(FULL);

        assertThat(http.post(server, "/kv/a", "1"))
                .contains("507", "limits.index_bytes_max", "larger heap");
        client.compact(client.deleteAll());
        put(client, 100, "");
    }

    @Test
    void appliesFromTheFirstWriteOfANewCluster() {
        var server = members.alone(Map.of("limits.store_bytes_max", "5000"));
        var client = new StoreClient(members, server);

        assertThatThrownBy(() -> client.put("first", VALUE)).hasMessage(FULL);
    }

    @Test
    void putsAreRejectedBeforeTheDiskIsFullUntilCleaningHasFreedSpace() {
        var server = members.alone(SMALL_FILES);
        var client = new StoreClient(members, server);
        server.disk().limitCapacity(server.disk().usedBytes() + (2 << 20));

        assertThatThrownBy(() -> put(client, 300, VALUE)).hasMessage(FULL);

        assertThat(http.post(server, "/kv/a", "1")).contains("507", "disk is nearly full");
        client.compact(client.deleteAll());
        members.await(() -> !server.running().kernel().store().isFull());
        put(client, 10, VALUE);
    }

    /// Between snapshots, the log takes three times the reserve.
    @Test
    void aMemberThatMissedTheLastPutsDoesNotProlongTheAlarm() {
        var settings = new HashMap<>(SMALL_FILES);
        settings.putAll(
                Map.of("snapshot.bytes_max", "786432", "internal.log_retention_bytes", "131072"));
        var servers = members.three(settings);
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);
        servers.forEach(each -> each.disk().limitCapacity(4 << 20));
        members.advance(Duration.ofSeconds(2));
        follower.crash();
        assertThatThrownBy(() -> put(client, 600, VALUE)).hasMessage(FULL);
        follower.start();
        members.advance(Duration.ofSeconds(10));

        client.compact(client.deleteAll());

        members.advance(Duration.ofSeconds(20));
        put(client, 10, VALUE);
        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().appliedIndex());
    }

    @Test
    void disksThatAreNearlyFullRaiseTheAlarmWhileTheRestIsNoMajority() {
        var servers = members.three(SMALL_FILES);
        var leader = members.leader(servers);
        var followers = members.followers(servers);
        var client = new StoreClient(members, leader);

        leaveLittleSpace(followers.getFirst());
        members.advance(Duration.ofSeconds(5));
        assertThat(client.put("key", "value")).isEqualTo(2);
        assertThat(health(leader).getStatus()).isEqualTo(DEGRADED);

        leaveLittleSpace(followers.getLast());
        members.advance(Duration.ofSeconds(5));
        assertThatThrownBy(() -> client.put("key", "")).hasMessage(FULL);
        assertThat(membersWithAlarm(leader)).containsExactly(followers.getFirst().id().value());

        followers.getFirst().disk().limitCapacity(Long.MAX_VALUE);
        members.await(() -> membersWithAlarm(leader).isEmpty());
        assertThat(client.put("key", "value")).isEqualTo(3);
    }

    /// Otherwise the puts would fill it, and then not even a compaction could be committed.
    @ParameterizedTest
    @CsvSource({"3, true", "3, false", "5, true", "5, false"})
    void oneNearlyFullDiskRaisesTheAlarmWhileTheMajorityNeedsIt(int size, boolean crashes) {
        var servers =
                members.startAll(
                        LongStream.rangeClosed(1, size)
                                .mapToObj(id -> VirtualMembers.settings(id, size, SMALL_FILES))
                                .toList());
        var leader = members.leader(servers);
        var absent = members.followers(servers).subList(0, size / 2);
        var small = members.followers(servers).getLast();
        var client = new StoreClient(members, leader);
        small.disk().limitCapacity(small.disk().usedBytes() + (4 << 20));
        members.advance(Duration.ofSeconds(2));
        absent.forEach(crashes ? SimulatedServer::crash : members::separate);
        members.advance(Duration.ofSeconds(3));

        assertThatThrownBy(() -> put(client, 600, VALUE)).hasMessage(FULL);
        assertThat(membersWithAlarm(leader)).containsExactly(small.id().value());
        client.deleteAll();

        absent.forEach(SimulatedServer::start);
        members.cluster().peers().heal();
        members.await(() -> membersWithAlarm(leader).isEmpty());
        client.put("key", "value");
    }

    @Test
    void oneSmallHeapOfThreeIsTheProblemOfItsMemberUntilItRestartsWithMore() {
        var servers = startWithSmallHeaps(3);
        var leader = servers.getFirst();

        put(new StoreClient(members, leader), 200, "");

        assertThat(health(leader).getStatus()).isEqualTo(DEGRADED);
        var problem = health(leader).getProblems(0);
        assertThat(problem.getMember()).isEqualTo(3);
        assertThat(problem.getDescription()).contains("limits.index_bytes_max");
        assertThat(problem.getRemedy()).contains("larger heap");
        servers.getLast().configure(VirtualMembers.settings(3, 3, Map.of()));
        members.restart(servers.getLast());
        members.await(() -> health(leader).getStatus() == HEALTHY);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theFirstVoterToReplicateItsQuotaDoesNotStopTheOthers(int small) {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.get(small - 1).put("limits.store_bytes_max", "1");
        var servers = members.startAll(settings);
        var client = new StoreClient(members, servers.get(small - 1));

        for (var i = 0; i < 200; i++) {
            client.put("key", "");
            members.advance(Duration.ofMillis(5));
        }

        assertThat(servers.getFirst().running().kernel().store().quotas()).hasSize(3);
    }

    @Test
    void twoSmallHeapsOfThreeApplyUntilOneRestartsWithMore() {
        var servers = fillTheIndexOfTwoMembers();

        servers.getLast().configure(VirtualMembers.settings(3, 3, Map.of()));
        members.restart(servers.getLast());

        members.await(() -> membersWithAlarm(servers.getFirst()).isEmpty());
        put(new StoreClient(members, servers.getFirst()), 200, "");
    }

    @Test
    void theLimitsOfAStoppedMemberApplyUntilItIsRemoved() {
        var servers = fillTheIndexOfTwoMembers();
        var leader = servers.getFirst();
        members.stop(servers.getLast());
        members.advance(Duration.ofSeconds(30));
        assertThat(membersWithAlarm(leader)).containsExactly(2L);

        remove(leader, 3);
        members.advance(Duration.ofSeconds(5));
        assertThat(membersWithAlarm(leader)).as("one of two").containsExactly(2L);
        remove(leader, 2);

        members.await(() -> membersWithAlarm(leader).isEmpty());
        put(new StoreClient(members, leader), 200, "");
    }

    @Test
    void theQuotaOfADemotedMemberIsRemoved() {
        var servers = members.three();
        var leader = servers.getFirst().running().kernel();
        members.await(() -> leader.store().quotas().size() == 3);

        var voters = new TreeSet<>(List.of(servers.get(0).id(), servers.get(1).id()));
        var demotion =
                new MembershipChange.RemoveVoters(
                        new TreeSet<>(List.of(servers.get(2).id())), true);
        members.await(leader.node().membership().change(demotion));
        members.advance(Duration.ofSeconds(5));

        assertThat(leader.store().quotas().keySet()).isEqualTo(voters);
    }

    @Test
    void theLimitsOfAMemberThatStoppedWhileTheStoreWasEmptyApply() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.get(1).put("limits.store_bytes_max", "50000000");
        settings.getLast().put("limits.store_bytes_max", "100000000");
        var servers = members.startAll(settings);
        members.advance(Duration.ofSeconds(1));

        members.stop(servers.getLast());

        assertThat(quotaBytes(servers.getFirst())).isEqualTo(100_000_000);
        assertThat(new StoreClient(members, servers.getFirst()).put("key", "")).isEqualTo(2);
    }

    @Test
    void theDefaultGrowsWhenDiskSpaceIsFreed() {
        var server = members.add(VirtualMembers.settings(1, 1, Map.of()));
        server.disk().limitCapacity(1L << 30);
        server.start();
        members.advance(Duration.ofSeconds(5));
        assertThat(quotaBytes(server)).isEqualTo(256L << 20);

        server.disk().limitCapacity(8_000L << 20);
        members.advance(Duration.ofSeconds(5));

        assertThat(quotaBytes(server)).isEqualTo(3_328L << 20);
    }

    @Test
    void aFailedReadingOfTheFreeSpaceDoesNotRaiseTheDefault() {
        var server = members.add(VirtualMembers.settings(1, 1, Map.of()));
        server.disk().limitCapacity(1L << 30);
        server.start();
        members.advance(Duration.ofSeconds(5));

        server.disk().limitCapacity(Long.MAX_VALUE); // The free space is then unknown.
        members.advance(Duration.ofSeconds(5));

        assertThat(quotaBytes(server)).isEqualTo(256L << 20);
    }

    @Test
    void aRestartWithLittleDiskSpaceDoesNotLowerTheDefault() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(1));
        var follower = members.followers(servers).getFirst();

        follower.disk().limitCapacity(1L << 30);
        members.restart(follower);
        members.advance(Duration.ofSeconds(5));

        assertThat(follower.running().kernel().store().quotas().values())
                .extracting(Quota::bytes)
                .containsOnly(16L << 30);
    }

    @Test
    void anIdleClusterWithFullDisksAppendsNothing() {
        var servers = members.three(SMALL_FILES);
        servers.forEach(SpaceQuotaTest::leaveLittleSpace);
        members.advance(Duration.ofSeconds(5));
        var last = members.leader(servers).state().lastEntry();

        members.advance(Duration.ofSeconds(30));

        var leader = members.leader(servers);
        assertThat(leader.state().lastEntry()).isEqualTo(last);
        assertThatThrownBy(() -> new StoreClient(members, leader).put("key", "")).hasMessage(FULL);
    }

    private List<SimulatedServer> startWithSmallHeaps(int... ids) {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        for (var id : ids) {
            settings.get(id - 1).put("limits.index_bytes_max", "20000");
        }
        var servers = members.startAll(settings);
        assertThat(members.leader(servers)).isEqualTo(servers.getFirst());
        return servers;
    }

    private List<SimulatedServer> fillTheIndexOfTwoMembers() {
        var servers = startWithSmallHeaps(2, 3);
        var client = new StoreClient(members, servers.getFirst());
        assertThatThrownBy(() -> put(client, 200, "")).hasMessage(FULL);
        return servers;
    }

    private List<Long> membersWithAlarm(SimulatedServer server) {
        return MaintenanceGrpc.newBlockingStub(members.channel(server))
                .alarm(AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .stream()
                .map(AlarmMember::getMemberID)
                .toList();
    }

    private void remove(SimulatedServer leader, long id) {
        var _ =
                ClusterGrpc.newBlockingStub(members.channel(leader))
                        .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
    }

    private static ClusterHealth health(SimulatedServer server) {
        return server.running().kernel().health().verdict();
    }

    private long quotaBytes(SimulatedServer server) {
        return server.running().kernel().store().effectiveQuota().bytes();
    }

    private static void leaveLittleSpace(SimulatedServer server) {
        server.disk().limitCapacity(server.disk().usedBytes() + 200_000);
    }

    private void put(StoreClient client, int keys, String value) {
        for (var key = 0; key < keys; key++) {
            client.put("key-" + key, value);
            members.advance(Duration.ofMillis(100));
        }
    }
}
