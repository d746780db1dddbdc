package io.balsa.server.kernel.health;

import static io.balsa.wire.v1.ClusterHealth.Status.DEGRADED;
import static io.balsa.wire.v1.ClusterHealth.Status.UNAVAILABLE;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.raft.model.MemberId;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.simulator.cluster.SimulatedObjectStore.Conditions;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem;
import io.balsa.wire.v1.ClusterHealthRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

class ClusterHealthTest {
    private static final String VALUE = "x".repeat(10_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private ClusterHealth health(SimulatedServer member) {
        return AdminServiceGrpc.newBlockingStub(members.channel(member))
                .health(ClusterHealthRequest.getDefaultInstance());
    }

    private ClusterHealth healthAfter(int seconds, SimulatedServer member) {
        members.advance(Duration.ofSeconds(seconds));
        return health(member);
    }

    /// The status, the failures tolerated, and the kind and member of each problem.
    private static String summary(ClusterHealth health) {
        var text = new StringBuilder(health.getStatus() + " " + health.getFailuresTolerated());
        for (var problem : health.getProblemsList()) {
            assertThat(problem.getDescription()).matches("[A-Z].*[^.]\\.");
            assertThat(problem.getRemedy()).matches("[A-Z].*[^.]\\.");
            text.append(", ").append(problem.getKind()).append(' ').append(problem.getMember());
        }
        return text.toString();
    }

    private static List<String> descriptions(ClusterHealth health) {
        return health.getProblemsList().stream().map(Problem::getDescription).toList();
    }

    @Test
    void everyMemberServesTheLeadersVerdict() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(2));

        for (var server : servers) {
            var health = health(server);
            assertThat(summary(health)).isEqualTo("HEALTHY 1");
            assertThat(health.getComputedBy()).isOne().isEqualTo(health.getLeader());
            assertThat(health.getMembersList())
                    .extracting(ClusterHealth.Member::getName)
                    .containsExactly("member-1", "member-2", "member-3");
        }
    }

    @Test
    void aNewLeaderCallsNoMemberUnreachableThatItHasNotAskedYet() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(3));
        var next = servers.getLast();

        var _ =
                servers.getFirst()
                        .running()
                        .kernel()
                        .node()
                        .membership()
                        .transferLeadership(next.id());
        members.await(() -> next.id().equals(next.state().leader()));

        assertThat(summary(health(next))).isEqualTo("HEALTHY 1");
    }

    @Test
    void aSingleMemberIsHealthyAndToleratesNoFailure() {
        assertThat(summary(healthAfter(20, members.alone()))).isEqualTo("HEALTHY 0");
    }

    @Test
    void eachVoterThatStopsCostsOneToleratedFailure() {
        var servers =
                members.startAll(
                        LongStream.rangeClosed(1, 5)
                                .mapToObj(id -> VirtualMembers.settings(id, 5, Map.of()))
                                .toList());
        var observer = servers.get(1);
        assertThat(summary(healthAfter(1, observer))).isEqualTo("HEALTHY 2");

        servers.get(4).crash();
        assertThat(summary(healthAfter(3, observer))).isEqualTo("DEGRADED 1, MEMBER_UNREACHABLE 5");
        servers.get(3).crash();
        assertThat(summary(healthAfter(3, observer)))
                .isEqualTo("DEGRADED 0, MEMBER_UNREACHABLE 4, MEMBER_UNREACHABLE 5");

        servers.subList(3, 5).forEach(SimulatedServer::start);
        assertThat(summary(healthAfter(3, observer))).isEqualTo("HEALTHY 2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3 | 2>3 3>2     | DEGRADED 0, MEMBERS_DISCONNECTED 2
                    3 | 2>3         | DEGRADED 0, MEMBERS_DISCONNECTED 3
                    5 | 3>2 4>2     | DEGRADED 1, MEMBERS_DISCONNECTED 2, MEMBERS_DISCONNECTED 2
                    5 | 3>2 5>4     | DEGRADED 0, MEMBERS_DISCONNECTED 2, MEMBERS_DISCONNECTED 4
                    """)
    void followersThatDoNotReachEachOtherCostTolerance(int size, String cuts, String expected) {
        var servers =
                members.startAll(
                        LongStream.rangeClosed(1, size)
                                .mapToObj(id -> VirtualMembers.settings(id, size, Map.of()))
                                .toList());
        for (var cut : cuts.split(" ", -1)) {
            members.cluster()
                    .peers()
                    .cut(MemberId.of(cut.charAt(0) - '0'), MemberId.of(cut.charAt(2) - '0'));
        }

        assertThat(summary(healthAfter(5, servers.getLast()))).isEqualTo(expected);

        members.heal();
        assertThat(summary(healthAfter(2, servers.getLast()))).isEqualTo("HEALTHY " + size / 2);
    }

    @Test
    void aFollowerThatReturnsWithoutALinkIsNeverCalledHealthy() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(2));
        members.stop(servers.getLast());
        members.advance(Duration.ofSeconds(5));

        members.cluster().peers().cut(MemberId.of(3), MemberId.of(2));
        servers.getLast().start();

        for (var i = 0; i < 100; i++) {
            members.advance(Duration.ofMillis(50));
            assertThat(health(servers.getFirst()).getFailuresTolerated()).isZero();
        }
    }

    @Test
    void aRefusedConnectionIsReportedWithoutATimeout() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(2));

        servers.getLast().crash();
        members.cluster().peers().resetConnectionsOf(servers.getLast().id());
        members.advance(Duration.ofMillis(700));

        assertThat(descriptions(health(servers.get(1))))
                .containsExactly("Member 3 is unreachable at 10.0.0.3:2380.");
    }

    @Test
    void withoutAQuorumAMemberReportsWhatItKnows() {
        var survivor = members.withoutAQuorum();

        var health = healthAfter(4, survivor);

        assertThat(summary(health))
                .isEqualTo(
                        "UNAVAILABLE 0, NO_LEADER 0, MEMBER_UNREACHABLE 1, MEMBER_UNREACHABLE 2");
        assertThat(descriptions(health))
                .contains("Member 3 has no leader, and reaches 1 of 3 voters.");
        assertThat(health.getComputedBy()).isEqualTo(3);
        assertThat(health.getLeader()).isZero();
    }

    @Test
    void aLeaderThatIsCutOffStopsCallingTheClusterHealthy() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(2));

        members.separate(servers.getFirst());

        assertThat(healthAfter(2, servers.getFirst()).getStatus()).isEqualTo(UNAVAILABLE);
        assertThat(summary(healthAfter(5, servers.getLast())))
                .isEqualTo("DEGRADED 0, MEMBER_UNREACHABLE 1");
        members.heal();
        assertThat(summary(healthAfter(3, servers.getFirst()))).isEqualTo("HEALTHY 1");
    }

    @Test
    void aMemberThatLostItsDiskIsIsolated() {
        var servers = members.three();
        var wiped = servers.getLast();
        new StoreClient(members, servers.getFirst()).put("key", "value");
        members.advance(Duration.ofSeconds(1));

        wiped.crash();
        wiped.disk().wipe();
        wiped.start();

        var health = healthAfter(5, servers.get(1));
        assertThat(summary(health)).isEqualTo("DEGRADED 0, MEMBER_ISOLATED 3");
        assertThat(health.getProblems(0).getRemedy()).contains("balsa member remove 3");
        assertThat(summary(health(wiped))).isEqualTo("UNAVAILABLE 0, MEMBER_ISOLATED 3");
    }

    @Test
    void aFollowerWithAHangingDiskDoesNotCount() {
        var servers = members.three();
        var client = new StoreClient(members, servers.getFirst());

        servers.getLast().host().machine().hangDisk();
        client.put("key", "value");

        assertThat(summary(healthAfter(4, servers.getFirst())))
                .isEqualTo("DEGRADED 0, DISK_NOT_WRITABLE 3");
        servers.getLast().host().machine().unhangDisk();
        assertThat(summary(healthAfter(2, servers.getFirst()))).isEqualTo("HEALTHY 1");
    }

    @Test
    void aMemberLagsWhenItHasNotAppliedAnEntryForTenSeconds() {
        var servers = members.three();
        var leader = servers.getFirst();
        members.advance(Duration.ofSeconds(1));

        var stall = Duration.ofSeconds(15).toNanos();
        servers.getLast().running().process().control().stall("apply", stall);
        new StoreClient(members, leader).put("key", "value");

        assertThat(summary(healthAfter(8, leader))).isEqualTo("DEGRADED 1, MEMBER_SLOW 3");
        assertThat(summary(healthAfter(4, leader)))
                .isEqualTo("DEGRADED 0, MEMBER_LAGGING 3, MEMBER_SLOW 3");
        assertThat(health(leader).getMembers(2).getLagEntries())
                .as("the put and its time")
                .isEqualTo(2);
        assertThat(summary(healthAfter(7, leader))).isEqualTo("HEALTHY 1");
    }

    @Test
    void aStoreIsDegradedNearItsQuotaAndUnavailableAtIt() {
        var server = members.alone(Map.of("limits.store_bytes_max", "100000"));
        var client = new StoreClient(members, server);
        for (var i = 0; i < 9; i++) {
            client.put("key " + i, VALUE);
        }
        assertThat(descriptions(healthAfter(2, server)))
                .containsExactly("The store has reached 91% of limits.store_bytes_max.");
        assertThat(health(server).getStatus()).isEqualTo(DEGRADED);

        assertThatThrownBy(() -> client.put("last", VALUE)).hasMessageContaining("space exceeded");
        var full = healthAfter(2, server);
        assertThat(summary(full)).isEqualTo("UNAVAILABLE 0, NO_SPACE 1");
        assertThat(full.getProblems(0).getRemedy()).startsWith("Compact the history");

        client.compact(client.deleteAll());
        assertThat(summary(healthAfter(2, server))).isEqualTo("HEALTHY 0");
    }

    @Test
    void aDiskIsReportedBeforePutsAreRejected() {
        var servers = members.three(Map.of("internal.file_bytes", "65536"));
        var disk = servers.getLast().disk();

        disk.limitCapacity(disk.usedBytes() + 400_000);

        assertThat(summary(healthAfter(5, servers.getFirst())))
                .isEqualTo("DEGRADED 1, DISK_NEARLY_FULL 3");
    }

    @Test
    void theBackupIsOverdueWhileItsDestinationIsDown() {
        var leader = members.three(Map.of("backup.url", "backups")).getFirst();
        var before = healthAfter(60, leader);
        assertThat(before.getBackupAgeSeconds()).isLessThanOrEqualTo(6);
        assertThat(before.getBackupRevision()).isEqualTo(1);

        members.cluster().objectStore().setConditions(Conditions.DOWN);
        var _ =
                KVGrpc.newBlockingStub(members.channel(leader))
                        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
        assertThat(summary(healthAfter(20, leader))).isEqualTo("HEALTHY 1");
        assertThat(summary(healthAfter(20, leader))).isEqualTo("DEGRADED 1, BACKUP_OVERDUE 0");

        members.cluster().objectStore().setConditions(Conditions.GOOD);
        var after = healthAfter(3, leader);
        assertThat(summary(after)).isEqualTo("HEALTHY 1");
        assertThat(after.getBackupRevision()).isEqualTo(2);
    }

    @Test
    void electionsDoNotHideAnOutageOfTheBackup() {
        var servers = members.three(Map.of("backup.url", "backups"));
        members.advance(Duration.ofSeconds(60));
        members.cluster().objectStore().setConditions(Conditions.DOWN);

        for (var seconds = 20; seconds <= 100; seconds += 20) {
            members.restart(members.leader(servers));
            members.advance(Duration.ofSeconds(20));
            var leader = members.leader(servers);
            assertThat(summary(health(leader)))
                    .isEqualTo(seconds == 20 ? "HEALTHY 1" : "DEGRADED 1, BACKUP_OVERDUE 0");
            var backups = requireNonNull(leader.running().backups());
            assertThat(requireNonNull(backups.status()).age().toSeconds())
                    .isBetween(seconds - 5L, seconds + 20L);
        }

        members.cluster().objectStore().setConditions(Conditions.GOOD);
        assertThat(summary(healthAfter(3, members.leader(servers)))).isEqualTo("HEALTHY 1");
    }

    @Test
    void aLeaderWithoutABackupIsReported() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.getLast().put("backup.url", "backups");
        var leader = members.startAll(settings).getFirst();

        assertThat(summary(healthAfter(5, leader)))
                .isEqualTo("DEGRADED 1, BACKUP_OVERDUE 0, MIXED_SETTINGS 0");
    }

    @ParameterizedTest
    @CsvSource({"'', none", "other, hash", "BACKUPS, hash"})
    void aFollowerWithAnotherBackupUrlIsReportedWithoutTheUrl(String url, String shown) {
        var settings = VirtualMembers.settingsOfThree(Map.of("backup.url", "backups"));
        settings.getLast().put("backup.url", url);
        var leader = members.startAll(settings).getFirst();

        assertThat(descriptions(healthAfter(5, leader)))
                .singleElement(STRING)
                .startsWith("Members differ in backup.url: ")
                .containsPattern(shown + "( \\p{XDigit}{8})? on member 3")
                .doesNotContain("backups", "other");
    }

    /// Only the first key writes.
    @ParameterizedTest
    @CsvSource({"'', none", "other, hash", "other writer, hash"})
    void aFollowerWithAnotherBackupKeyIsReported(String keys, String shown) {
        var servers = members.three(Map.of("backup.url", "backups"));

        restartWithBackupKeys(servers.getLast(), keys);
        assertThat(descriptions(healthAfter(5, servers.getFirst())))
                .singleElement(STRING)
                .startsWith("Members differ in backup.key_file: ")
                .containsPattern(shown + "( \\p{XDigit}{8})? on member 3");

        restartWithBackupKeys(servers.getLast(), "writer other");
        assertThat(summary(healthAfter(5, servers.getFirst()))).isEqualTo("HEALTHY 1");
    }

    private void restartWithBackupKeys(SimulatedServer member, String keys) {
        var writerKeys = Stream.of(keys.split(" ", -1)).filter(not(String::isEmpty)).map(Bytes::of);
        member.backUpWith(new Keyring(writerKeys.toList(), Keyring.Cipher.NONE));
        members.restart(member);
    }

    @Test
    void anExpiringCertificateOfAFollowerIsReported() {
        var servers = members.three();
        var expiry = servers.getLast().host().timeOfDay().plus(Duration.ofHours(80));

        servers.getLast()
                .running()
                .kernel()
                .health()
                .watchCertificates(() -> Map.of("certificate of the peer port", expiry));

        assertThat(descriptions(healthAfter(3, servers.get(1))))
                .containsExactly("The certificate of the peer port of member 3 expires in 3 days.");
    }

    @Test
    void aWrongClockIsBlamedOnItsMemberEvenIfThatIsTheLeader() {
        var servers = members.three();
        var leader = servers.getFirst();

        leader.host().offsetWallClock(Duration.ofSeconds(-30).toNanos());
        assertThat(descriptions(healthAfter(8, leader)))
                .containsExactly("Member 1 has a clock that is 30 s behind the others.");

        leader.host().offsetWallClock(Duration.ofMillis(500).toNanos());
        assertThat(summary(healthAfter(8, leader))).isEqualTo("HEALTHY 1");
    }

    @Test
    void reportsThatWaitedForAPausedMemberAreNoClockSkew() {
        var servers = members.three();
        members.advance(Duration.ofSeconds(8));
        var paused = servers.getLast().running().process().control();

        paused.pause();
        members.advance(Duration.ofSeconds(20));
        paused.resume();

        for (var i = 0; i < 50; i++) {
            members.advance(Duration.ofMillis(100));
            servers.forEach(each -> assertThat(summary(health(each))).doesNotContain("CLOCK_SKEW"));
        }
    }

    @Test
    void mixedVersionsAndSettingsAreNamed() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.getLast().put("limits.txn_operations_max", "500");
        var servers = members.startAll(settings);

        servers.get(1).running().kernel().health().describe("9.0.0", Map.of());

        assertThat(descriptions(healthAfter(3, servers.getFirst())))
                .satisfiesExactly(
                        versions -> assertThat(versions).contains("9.0.0 on member 2"),
                        values ->
                                assertThat(values)
                                        .isEqualTo(
                                                "Members differ in limits.txn_operations_max: 128"
                                                        + " on member 1; 500 on member 3."));
    }

    @Test
    void aRemovedMemberIsNoProblemOfTheCluster() {
        var servers = members.three();

        var _ =
                ClusterGrpc.newBlockingStub(members.channel(servers.getFirst()))
                        .memberRemove(MemberRemoveRequest.newBuilder().setID(3).build());

        assertThat(summary(healthAfter(3, servers.getFirst()))).isEqualTo("HEALTHY 0");
        assertThat(summary(health(servers.getLast()))).isEqualTo("UNAVAILABLE 0, NOT_A_MEMBER 3");
    }

    @Test
    void isServedAsJsonAndAsMetrics() {
        var http = members.http();
        var servers = members.three();
        servers.getLast().crash();
        members.advance(Duration.ofSeconds(3));

        var json = http.json(servers.get(1), "/cluster/health");

        assertThat(json.at("/status").asString()).isEqualTo("DEGRADED");
        assertThat(json.at("/failures_tolerated").isInt()).isTrue();
        assertThat(json.at("/problems/0/kind").asString()).isEqualTo("MEMBER_UNREACHABLE");
        assertThat(json.at("/members/2/state").asString()).isEqualTo("UNREACHABLE");
        assertThat(http.get(servers.get(1), "/metrics"))
                .contains(
                        "balsa_health_status{node_id=\"2\",status=\"degraded\"} 1",
                        "balsa_health_status{node_id=\"2\",status=\"healthy\"} 0",
                        "balsa_health_problems{kind=\"member_unreachable\",node_id=\"2\"} 1",
                        "balsa_health_from_leader{node_id=\"2\"} 1",
                        "balsa_health_failures_tolerated{node_id=\"2\"} 0");
    }
}
