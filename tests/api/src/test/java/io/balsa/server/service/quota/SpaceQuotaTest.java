package io.balsa.server.service.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AlarmMember;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// `NOSPACE` comes before any member's heap or disk is exhausted, says why, and ends by itself.
class SpaceQuotaTest {
    private static final String FULL =
            "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
    private static final String VALUE = "x".repeat(10_000);
    private static final Map<String, String> SMALL_FILES = Map.of("storage.file_bytes", "65536");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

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

        client.put("first", VALUE);

        assertThatThrownBy(() -> client.put("second", "")).hasMessage(FULL);
    }

    @Test
    void putsAreRejectedBeforeTheDiskIsFullUntilCleaningHasFreedSpace() {
        var server = members.alone(SMALL_FILES);
        var client = new StoreClient(members, server);
        server.disk().limitCapacity(server.disk().usedBytes() + (2 << 20));

        assertThatThrownBy(() -> put(client, 300, VALUE)).hasMessage(FULL);

        assertThat(http.post(server, "/kv/a", "1")).contains("507", "disk is nearly full");
        client.compact(client.deleteAll());
        members.await(() -> !server.running().member().store().isFull());
        put(client, 10, VALUE);
    }

    /// Between snapshots, the log takes three times the reserve.
    @Test
    void aMemberThatMissedTheLastPutsDoesNotProlongTheAlarm() {
        var settings = new HashMap<>(SMALL_FILES);
        settings.putAll(
                Map.of("snapshot.bytes_max", "786432", "raft.log_retention_bytes", "131072"));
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
    void aFollowerWhoseDiskIsNearlyFullRaisesTheAlarmUntilItHasSpace() {
        var servers = members.three(SMALL_FILES);
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);

        leaveLittleSpace(follower);
        members.advance(Duration.ofSeconds(5));

        assertThatThrownBy(() -> client.put("key", "")).hasMessage(FULL);
        assertThat(membersWithAlarm(leader)).containsExactly(follower.id().value());
        follower.disk().limitCapacity(Long.MAX_VALUE);
        members.await(() -> membersWithAlarm(leader).isEmpty());
        assertThat(client.put("key", "value")).isEqualTo(2);
    }

    @Test
    void theSmallestHeapAppliesUntilItsMemberRestartsWithMore() {
        var servers = fillTheIndexOfTheLastMember();

        servers.getLast().configure(VirtualMembers.settings(3, 3, Map.of()));
        members.restart(servers.getLast());

        members.await(() -> membersWithAlarm(servers.getFirst()).isEmpty());
        put(new StoreClient(members, servers.getFirst()), 200, "");
    }

    @Test
    void theLimitsOfAStoppedMemberApplyUntilItIsRemoved() {
        var servers = fillTheIndexOfTheLastMember();
        var leader = servers.getFirst();
        members.stop(servers.getLast());
        members.advance(Duration.ofSeconds(30));
        assertThat(membersWithAlarm(leader)).containsExactly(3L);

        var _ =
                ClusterGrpc.newBlockingStub(members.channel(leader))
                        .memberRemove(MemberRemoveRequest.newBuilder().setID(3).build());

        members.await(() -> membersWithAlarm(leader).isEmpty());
        put(new StoreClient(members, leader), 200, "");
    }

    @Test
    void theLimitsOfAMemberThatStoppedWhileTheStoreWasEmptyApply() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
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
    void aRestartWithLittleDiskSpaceDoesNotLowerTheDefault() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(1));
        var follower = members.followers(servers).getFirst();

        follower.disk().limitCapacity(1L << 30);
        members.restart(follower);
        members.advance(Duration.ofSeconds(5));

        assertThat(servers).extracting(this::quotaBytes).containsOnly(16L << 30);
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

    private List<SimulatedServer> fillTheIndexOfTheLastMember() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.getLast().put("limits.index_bytes_max", "20000");
        var servers = members.startAll(settings);
        assertThat(members.leader(servers)).isEqualTo(servers.getFirst());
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

    private long quotaBytes(SimulatedServer server) {
        return server.running().member().store().effectiveQuota().bytes();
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
