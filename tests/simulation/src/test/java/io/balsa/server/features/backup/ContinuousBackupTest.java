package io.balsa.server.features.backup;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.server.VirtualMembers;
import io.balsa.server.features.backup.ContinuousBackup.BackupStatus;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.RestorePoint;
import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.restore.RestoreTarget.Latest;
import io.balsa.server.kernel.restore.RestoreTarget.Revision;
import io.balsa.server.kernel.restore.RestoreTarget.Time;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedObjectStore;
import io.balsa.simulator.cluster.SimulatedObjectStore.Conditions;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.ReplayRequest;
import io.grpc.ManagedChannel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

@Tag("extended")
class ContinuousBackupTest {
    private static final Map<String, String> BACKUP = Map.of("backup.url", "backups");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final SimulatedObjectStore objects = members.cluster().objectStore();
    private final Map<SimulatedServer, ManagedChannel> channels = new HashMap<>();

    /// The one to restore; empty for the only one.
    private String timeline = "";

    @Test
    void survivesFailoversAnOutageAndTheLossOfAllDisks() throws IOException {
        var servers = members.three(BACKUP);
        var acknowledged = new TreeMap<Instant, Long>();
        for (var second = 0; second < 100; second++) {
            var leader = members.leader(servers);
            acknowledged.put(now(), put(leader, "k" + second % 7, "v" + second));
            objects.setConditions(second >= 20 && second < 80 ? Conditions.DOWN : Conditions.GOOD);
            if (second == 50 || second == 92) {
                members.advance(Duration.ofSeconds(1));
                members.restart(leader);
            }
            advanceSeconds(1);
        }
        servers.forEach(SimulatedServer::crash);

        assertThat(restore(new Latest()).revision())
                .isGreaterThanOrEqualTo(acknowledged.floorEntry(now().minusSeconds(10)).getValue());
        for (var write : acknowledged.headMap(now().minusSeconds(20)).entrySet()) {
            assertRestores(new Revision(write.getValue()), write.getValue());
        }
        var duringOutage = List.copyOf(acknowledged.entrySet()).subList(20, 80);
        for (var write : duringOutage) {
            assertRestores(new Time(write.getKey()), write.getValue() - 1);
            assertRestores(new Time(write.getKey().plusMillis(500)), write.getValue());
        }
    }

    @Test
    void knowsTheTimesOfAnOutageInWhichEveryMemberHasCrashed() throws IOException {
        var servers = members.three(BACKUP);
        advanceSeconds(2);
        objects.setConditions(Conditions.DOWN);
        var acknowledged = new TreeMap<Instant, Long>();
        for (var victim : servers) {
            victim.crash();
            for (var second = 0; second < 10; second++) {
                if (second == 4) {
                    victim.start();
                }
                advanceSeconds(1);
                var revision = put(members.leader(servers), "k", "v" + second);
                acknowledged.put(now(), revision);
                advanceSeconds(1);
            }
        }
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(6);

        for (var write : acknowledged.entrySet()) {
            assertRestores(new Time(write.getKey().plusMillis(500)), write.getValue());
        }
    }

    /// An upload's last object has the time at which it began, and the others those of later marks.
    @Test
    void aRestoreToTheTimeOfAnObjectHasItsChanges() throws IOException {
        members.cluster().limitBackupObjects(1_000);
        objects.setConditions(new Conditions(new Delay(30_000_000, 20_000_000), 0));
        var server = members.alone(BACKUP);
        for (var round = 0; round < 5; round++) {
            for (var before = namesIn("changes"); namesIn("changes").equals(before); ) {
                put(server, "k", "x".repeat(600));
                members.advance(Duration.ofMillis(20));
            }
            advanceSeconds(13);
        }

        var names = objects.archive(timeline).branches().getFirst().changes();
        assertThat(names.stream().map(ObjectName::millis).toList())
                .isNotEqualTo(names.stream().map(ObjectName::millis).sorted().toList());
        for (var name : names) {
            assertThat(restore(new Time(name.time())).revision())
                    .isGreaterThanOrEqualTo(name.revision());
        }
    }

    /// An upload that has failed may take effect, even after its repetition.
    @Test
    void repeatsAFailedUploadWithTheSameBytes() {
        var server = members.alone(BACKUP);
        var uploads = new HashMap<String, List<Bytes>>();
        objects.listen(
                (name, bytes) -> uploads.computeIfAbsent(name, _ -> new ArrayList<>()).add(bytes));
        objects.setConditions(new Conditions(Conditions.GOOD.latency(), 0.3));

        for (var i = 0; i < 200; i++) {
            put(server, "k", "v" + i);
            advanceSeconds(1);
        }

        uploads.keySet().retainAll(namesIn("changes"));
        assertThat(uploads.values())
                .anyMatch(attempts -> attempts.size() > 1)
                .allSatisfy(attempts -> assertThat(attempts).containsOnly(attempts.getFirst()));
    }

    @Test
    void anIdleClusterUploadsNothing() {
        var server = members.alone(BACKUP);
        put(server, "k", "v");
        advanceSeconds(10);
        var before = List.copyOf(objects.objects().keySet());

        advanceSeconds(60);

        assertThat(objects.objects().keySet()).containsExactlyElementsOf(before);
        assertThat(status(server).age().toSeconds()).isLessThan(6);
    }

    @Test
    void laterCheckpointsReuseValuesAndOldOnesExpire() throws IOException {
        members.cluster().limitBackupObjects(10_000);
        var servers = members.three(Map.of("backup.url", "backups", "backup.retention_secs", "10"));
        var first = 0L;
        for (var i = 0; i < 50; i++) {
            first = put(servers.getFirst(), "cold" + i, "x".repeat(1_000));
        }
        advanceSeconds(20);
        var cold = namesIn("values");
        members.restart(servers.getFirst());

        var last = put(members.leader(servers), "cold3", "changed");
        for (var i = 0; i < 40; i++) {
            last = put(members.leader(servers), "hot", "v" + i);
            advanceSeconds(1);
        }
        advanceSeconds(6);

        assertThat(cold).hasSize(5);
        assertThat(namesIn("values")).containsAll(cold).hasSizeLessThan(cold.size() + 5);
        assertThat(namesIn("changes")).hasSizeLessThan(7);
        assertRestores(new Latest(), last);
        var expired = new Revision(first);
        assertThatThrownBy(() -> restore(expired)).hasMessageContaining("the backup begins at");
    }

    @Test
    void whatMayNotBeDeletedStaysRestorableAndExpiresLater() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "10"));
        var uploaded = new HashMap<String, Instant>();
        objects.listen((name, _) -> uploaded.put(name, now()));
        objects.lock(
                name -> uploaded.getOrDefault(name, Instant.MIN).isAfter(now().minusSeconds(60)));
        for (var i = 0; i < 150; i++) {
            put(server, "k", "v" + i);
            advanceSeconds(1);
        }

        var span = objects.archive("").reader().spans().getFirst();

        assertThat(span.first().time()).isBetween(now().minusSeconds(90), now().minusSeconds(50));
        assertThat(span.interruption()).isNull();
        assertRestores(new Revision(span.first().revision()), span.first().revision());
        assertThat(status(server).age().toSeconds()).isLessThan(6);
    }

    /// The upload of a checkpoint has timed out, and takes effect after its objects have expired.
    @Test
    void offersNoCheckpointThatArrivesAfterItsExpiry() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "10"));
        put(server, "k", "v");
        advanceSeconds(16);
        var late = namesIn("checkpoints").getLast();
        var content = objects.objects().remove(late);
        for (var i = 0; i < 40; i++) {
            put(server, "k", "v" + i);
            advanceSeconds(1);
        }
        var spans = objects.archive("").reader().spans();

        objects.objects().put(late, content);

        assertThat(objects.archive("").reader().spans()).isEqualTo(spans);
        assertThatThrownBy(() -> restore(new Revision(1)))
                .hasMessageContaining("begins at revision " + spans.getFirst().first().revision());
    }

    /// The later checkpoint lacks the values that were overwritten in between.
    @Test
    void aFormerLeaderDoesNotReuseTheValuesOfALaterCheckpoint() throws IOException {
        members.cluster().limitBackupObjects(1_000);
        var servers = VirtualMembers.settingsOfThree(BACKUP).stream().map(members::start).toList();
        objects.setConditions(Conditions.DOWN);
        var former = members.leader(servers);
        for (var key : List.of("a", "b", "c")) {
            put(former, key, "x".repeat(100));
        }
        var slow = new Conditions(new Delay(Duration.ofSeconds(20).toNanos(), 0), 0);
        objects.listen((_, _) -> objects.setConditions(slow));
        objects.setConditions(Conditions.GOOD);
        members.await(() -> !namesIn("changes").isEmpty());
        advanceSeconds(1);

        objects.listen((_, _) -> {});
        objects.setConditions(new Conditions(new Delay(1_000_000, 0), 0));
        var last = put(former, "b", "changed");
        members.separate(former);
        advanceSeconds(60);

        var first = objects.archive("").reader().spans().getFirst().first().revision();
        assertRestores(new Revision(first), first);
        assertRestores(new Latest(), last);
    }

    @Test
    void aLeaseKeepsItsTtlInEveryObjectOfAnUpload() throws IOException {
        members.cluster().limitBackupObjects(100);
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        var grant = LeaseGrantRequest.newBuilder().setID(1).setTTL(3_600);
        var _ = LeaseGrpc.newBlockingStub(channel(server)).leaseGrant(grant.build());
        var leased = PutRequest.newBuilder().setKey(copyFromUtf8("leased")).setLease(1);
        var _ = KVGrpc.newBlockingStub(channel(server)).put(leased.build());
        var first = put(server, "k", "x".repeat(150));
        var last = put(server, "k", "y".repeat(150));
        advanceSeconds(6);

        for (var revision : List.of(first - 1, first, last)) {
            assertThat(restore(new Revision(revision)).leases())
                    .containsExactly(new Lease(1, 3_600_000, 3_600_000, 1));
        }
    }

    /// After a restart, the objects with old revisions are named for the time of their upload.
    @Test
    void aNewLeaderDoesNotTakeAnInterruptedUploadForACurrentOne() {
        members.cluster().limitBackupObjects(100);
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        objects.setConditions(Conditions.DOWN);
        for (var i = 0; i < 5; i++) {
            put(server, "k", "x".repeat(200));
        }
        advanceSeconds(60);
        objects.listen((_, _) -> objects.setConditions(Conditions.DOWN));

        for (var i = 0; i < 2; i++) {
            server.crash();
            objects.setConditions(Conditions.GOOD);
            server.start();
            advanceSeconds(5);
        }

        assertThat(namesIn("changes")).hasSize(3);
        assertThat(status(server).span()).isNull();
    }

    @Test
    void aCompactionLosesNoRevision() throws IOException {
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        var overwritten = put(server, "k", "1");
        compact(server, put(server, "k", "2"));
        advanceSeconds(6);

        assertRestores(new Revision(overwritten), overwritten);
    }

    @Test
    void aLargeRevisionTakesSeveralObjects() throws IOException {
        members.cluster().limitBackupObjects(100);
        var server = members.alone(BACKUP);
        var before = 0L;
        for (var i = 0; i < 30; i++) {
            before = put(server, "k" + i, "v");
        }
        advanceSeconds(6);
        var count = namesIn("changes").size();

        var all =
                DeleteRangeRequest.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setRangeEnd(copyFromUtf8("k3"));
        var _ = KVGrpc.newBlockingStub(channel(server)).deleteRange(all.build());
        advanceSeconds(6);

        assertThat(namesIn("changes")).hasSizeGreaterThan(count + 3);
        assertRestores(new Revision(before), before);
        assertRestores(new Latest(), before + 1);
    }

    @Test
    void offersNoRevisionThatAMigrationHasSkipped() throws IOException {
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        var replay = ReplayRequest.newBuilder().setAfter(1).setThrough(9).setCompacted(true);
        replay.addChangesBuilder()
                .setKey(copyFromUtf8("k"))
                .setCreateRevision(4)
                .setModRevision(9)
                .setVersion(2);
        var _ = KVServiceGrpc.newBlockingStub(channel(server)).replay(replay.build());
        advanceSeconds(6);

        assertThat(restore(new Latest()).revision()).isEqualTo(9);
        assertThatThrownBy(() -> restore(new Revision(5)))
                .hasMessageContaining("after revision 1 and before 9 were never uploaded");
    }

    @Test
    void restoresLeasesAndUsersButNoKeyThatSignsTokens() throws IOException {
        var server = members.alone(BACKUP);
        var leases = LeaseGrpc.newBlockingStub(channel(server));
        var _ = leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(1).setTTL(500).build());
        advanceSeconds(6);
        var before = now();
        var _ = leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(2).setTTL(600).build());
        var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(1).build());
        var auth = AuthGrpc.newBlockingStub(channel(server));
        var _ =
                auth.userAdd(
                        AuthUserAddRequest.newBuilder().setName("root").setPassword("p").build());
        var _ =
                auth.userGrantRole(
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser("root")
                                .setRole("root")
                                .build());
        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        advanceSeconds(6);

        var latest = restore(new Latest());
        assertThat(latest.leases()).containsExactly(new Lease(2, 600_000, 600_000, 1));
        assertThat(latest.auth().isEnabled()).isTrue();
        assertThat(latest.auth().users()).containsOnlyKeys("root");
        assertThat(latest.auth().tokenKey().isEmpty()).isTrue();
        var earlier = restore(new Time(before));
        assertThat(earlier.leases()).extracting(Lease::id).contains(1L);
        assertThat(earlier.auth().users()).isEmpty();
    }

    @Test
    void namesAMissingOrDamagedObjectAndTheLatestRestorableRevision() {
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        for (var i = 0; i < 4; i++) {
            put(server, "k", "v" + i);
            advanceSeconds(6);
        }
        var changes = namesIn("changes");
        var missing = changes.get(3);

        objects.objects().remove(missing);
        assertThatThrownBy(() -> restore(new Latest()))
                .hasMessageContainingAll(
                        missing.substring(0, missing.lastIndexOf('/') + 14) + "* is missing",
                        "before it is revision 3,");

        objects.objects().put(changes.get(2), objects.objects().get(changes.get(1)));
        assertThatThrownBy(() -> restore(new Latest()))
                .hasMessageContainingAll(
                        changes.get(2) + " is damaged", "before it is revision 2,");
    }

    @Test
    void fallsBackToAnEarlierCheckpoint() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "10"));
        advanceSeconds(1);
        var last = put(server, "k", "v");
        advanceSeconds(16);
        var values = namesIn("values").getLast();
        objects.objects().remove(values);

        var reader = objects.archive("").reader();
        assertThat(
                        reader.read(new Latest(), Progress.IGNORED, ContinuousBackupTest::load)
                                .revision())
                .isEqualTo(last);
        assertThat(reader.problems()).containsExactly(values + " is missing");
    }

    @Test
    void startsOverIfItsObjectsAreDeleted() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.interval_secs", "1"));
        var last = put(server, "k", "v");
        advanceSeconds(5);

        objects.objects().clear();
        advanceSeconds(130);

        assertRestores(new Latest(), last);
    }

    /// It repeats the terms and revisions.
    @Test
    void anEmptyClusterWithAnotherNameLeavesTheBackupAlone() {
        var server = members.alone(BACKUP);
        put(server, "k", "v");
        advanceSeconds(6);
        var original = new TreeMap<>(objects.objects());

        server.crash();
        server.wipe();
        server.configure(
                VirtualMembers.settings(
                        1, 1, Map.of("backup.url", "backups", "cluster.name", "new")));
        server.start();
        advanceSeconds(10);

        assertThat(objects.objects()).containsAllEntriesOf(original);
        assertThatThrownBy(() -> objects.archive("").reader())
                .hasMessageContainingAll(
                        "several clusters", "up to revision 2", "up to revision 1");
    }

    /// The copy repeats revisions, and after restarts also terms.
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aClusterThatIsRolledBackToAVolumeSnapshotStartsANewTimeline(int restarts)
            throws IOException {
        var server = members.alone(BACKUP);
        var kept = put(server, "k", "kept");
        advanceSeconds(6);
        var rollBack = server.copyData();
        put(server, "k", "lost");
        for (var i = 0; i < restarts; i++) {
            members.restart(server);
            advanceSeconds(6);
        }
        advanceSeconds(6);
        var original = new TreeMap<>(objects.objects());

        server.crash();
        rollBack.run();
        server.start();
        advanceSeconds(10);

        assertThat(objects.objects()).containsAllEntriesOf(original);
        timeline = status(server).timeline();
        assertThat(restore(new Latest()).revision()).isEqualTo(kept);
    }

    /// The copy starts from the very state of the original, so it cannot know that it is one.
    @Test
    void aRecoveryDrillDoesNotTakeOverTheBackup() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "60"));
        put(server, "both", "v");
        advanceSeconds(6);
        var drill = status(server).timeline();
        var original = server.copyData();
        members.restart(server);
        put(server, "drill", "v");
        advanceSeconds(6);
        server.crash();
        var before = new TreeMap<>(objects.objects());

        original.run();
        server.start();
        put(members.leader(List.of(server)), "production", "v");
        advanceSeconds(100);

        assertThat(objects.objects()).containsAllEntriesOf(before);
        assertThatThrownBy(() -> restore(new Latest()))
                .hasMessageContainingAll(drill, status(server).timeline());
        assertThat(status(server).alarms()).extracting(Notice::subject).containsExactly(drill);
        timeline = drill;
        assertThat(keysOf(restore(new Latest()))).containsExactly("both", "drill");
        timeline = status(server).timeline();
        assertThat(keysOf(restore(new Latest()))).containsExactly("both", "production");
    }

    /// Each object in turn, whether a bit is flipped or it is deleted, and whether the leader has
    /// restarted since or not.
    @ParameterizedTest
    @CsvSource({"changes, false", "changes, true", "values, false", "values, true"})
    void uploadsAnyDamagedObjectAgain(String kind, boolean isDeleted) throws IOException {
        var server = withThreeCheckpoints();
        var last = members.cluster().ledger().revision();
        var first = objects.archive("").reader().spans().getFirst().first().revision();

        for (var name :
                namesIn(kind).subList(kind.equals("changes") ? 1 : 0, namesIn(kind).size())) {
            damage(name, isDeleted);
            if (name.hashCode() % 3 == 0) {
                members.restart(server);
            }
            advanceSeconds(400);

            assertThat(status(server).alarms()).as(name).isEmpty();
            for (var revision = first; revision <= last; revision++) {
                var reader = objects.archive("").reader();
                assertThat(
                                reader.read(
                                                new Revision(revision),
                                                Progress.IGNORED,
                                                ContinuousBackupTest::load)
                                        .revision())
                        .isEqualTo(revision);
                assertThat(reader.problems()).as(name).isEmpty();
            }
            assertRestores(new Latest(), last);
        }
    }

    @Test
    void uploadsTheLastWritesWhenItShutsDown() throws IOException {
        var server = members.alone(BACKUP);
        advanceSeconds(1);
        var last = put(server, "k", "v");

        server.stop(true);
        advanceSeconds(2);

        assertThat(server.isUp()).isFalse();
        assertRestores(new Latest(), last);
    }

    @ParameterizedTest
    @CsvSource({"checkpoints, 900", "changes, 900", "changes, 2"})
    void leavesATimelineInWhichAStrayObjectWouldStopARestore(String kind, long number)
            throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.interval_secs", "1"));
        var last = 0L;
        for (var i = 0; i < 4; i++) {
            last = put(server, "k", "v");
            advanceSeconds(2);
        }
        var stray = new ObjectName(number, 1, 2, ObjectName.GAP, ObjectName.GAP, 0, 0);
        objects.objects()
                .put("%s/%s/%s".formatted(status(server).timeline(), kind, stray), Bytes.EMPTY);

        advanceSeconds(130);

        assertThat(status(server).alarms())
                .extracting(Notice::kind)
                .containsExactly(Notice.Event.FORK);
        timeline = status(server).timeline();
        assertRestores(new Latest(), last);
    }

    @Test
    void noticesAMissingTailAtOnce() throws IOException {
        var server = withThreeCheckpoints();
        var last = put(server, "last", "v");
        advanceSeconds(2);

        namesIn("changes").reversed().stream().limit(2).forEach(objects.objects()::remove);
        advanceSeconds(3);

        assertRestores(new Latest(), last);
    }

    @Test
    void whatIsDamagedAndCompactedIsReportedAsAGap() throws IOException {
        var server = withThreeCheckpoints();
        var last = put(server, "cold0", "changed");
        compact(server, last);

        damage(namesIn("values").getFirst(), false);
        advanceSeconds(130);

        assertThat(status(server).alarms())
                .extracting(Notice::kind)
                .containsExactly(Notice.Event.GAP);
        assertThat(requireNonNull(status(server).span()).oldest()).isAfter(now().minusSeconds(130));
        assertRestores(new Latest(), last);
    }

    /// A reader would see only one of two checkpoints with the same number.
    @Test
    void repeatsAFailedCheckpointUnderANewNumber() {
        var server = aloneInAnOutage(BACKUP);
        put(server, "k", "v");
        objects.setConditions(Conditions.GOOD);
        members.runUntil(() -> !namesIn("checkpoints").isEmpty());

        objects.setConditions(Conditions.DOWN);
        advanceSeconds(1);
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(20);

        assertThat(namesIn("checkpoints"))
                .extracting(name -> name.replaceAll(".*/|-.*", ""))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    /// A new leader cannot upload what its predecessor has recorded, so it sees only some objects.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void countsNoChecksWhileItCannotUpload(boolean isRestarted) {
        var server = withThreeCheckpoints();
        put(server, "k", "v");
        advanceSeconds(2);
        objects.setFull(true);
        put(server, "k", "recorded, but not uploaded");
        advanceSeconds(2);
        if (isRestarted) {
            members.restart(server);
        }
        var began = now();
        advanceSeconds(400);

        if (isRestarted) {
            objects.setFull(false);
            members.runUntil(() -> status(server).span() != null);
        }

        assertThat(requireNonNull(status(server).span()).checked()).isBefore(began);
    }

    /// The replacement is intact as an object, but lacks a key.
    @Test
    void aFailureAfterAnIncompleteRepairHidesNoGap() throws IOException {
        var server = withThreeCheckpoints();
        var last = put(server, "cold0", "changed");
        compact(server, last);
        advanceSeconds(2);

        damage(namesIn("values").getFirst(), false);
        var before = namesIn("values").size();
        members.await(() -> status(server).isDamaged() || namesIn("values").size() > before);
        objects.setConditions(Conditions.DOWN);
        advanceSeconds(2);
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(30);

        assertRestores(new Latest(), last);
    }

    @Test
    void aNewLeaderDeletesNothingBeforeItHasReadTheNotices() throws IOException {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "10"));
        advanceSeconds(6);
        var millis = now().toEpochMilli();
        var name = status(server).timeline();
        objects.archive("")
                .timeline(name)
                .put(new Notice(millis, millis + 3_600_000, Notice.Event.FORK, name));
        for (var i = 0; i < 10; i++) {
            put(server, "k", "v" + i);
            advanceSeconds(6);
        }
        var before = new TreeMap<>(objects.objects());

        server.crash();
        objects.setConditions(new Conditions(new Delay(Duration.ofSeconds(6).toNanos(), 0), 1));
        server.start();
        advanceSeconds(6); // Its first call fails.
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(20);

        assertThat(objects.objects().keySet()).containsAll(before.keySet());
    }

    /// The store is so slow that an upload is due during the checkpoint, and any one call fails.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void promisesNothingThatHasExpiredAfterAGap(int failingCall) throws IOException {
        var server =
                members.alone(
                        Map.of(
                                "backup.url",
                                "backups",
                                "backup.retention_secs",
                                "1",
                                "internal.cache_bytes",
                                "1024"));
        advanceSeconds(6);
        objects.setConditions(Conditions.DOWN);
        put(server, "late", "v".repeat(1 << 20));
        advanceSeconds(4);
        server.failReads(1);
        var before = namesIn("changes").getLast();
        var slow = new Conditions(new Delay(Duration.ofSeconds(3).toNanos(), 0), 0);
        objects.setConditions(slow);
        members.runUntil(() -> !namesIn("changes").getLast().equals(before));
        server.failReads(0);

        for (var call = 0; call < 30; call++) {
            objects.setConditions(new Conditions(slow.latency(), call == failingCall ? 1 : 0));
            advanceSeconds(6);
            var promised = requireNonNull(status(server).span()).revision();
            assertThat(restore(new Revision(promised)).revision()).isEqualTo(promised);
        }
    }

    /// The first upload is so slow that the next one is due during the checkpoint. That one cannot
    /// read its changes, and any one call fails.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aCheckpointThatAGapOvertakesDoesNotCount(int failingCall) throws IOException {
        var server =
                aloneInAnOutage(Map.of("backup.url", "backups", "internal.cache_bytes", "1024"));
        put(server, "early", "v");
        var slow = new Conditions(new Delay(Duration.ofSeconds(3).toNanos(), 0), 0);
        objects.setConditions(slow);
        members.runUntil(() -> !namesIn("changes").isEmpty());
        var last = put(server, "late", "v".repeat(1 << 20));
        advanceSeconds(4);

        server.failReads(1);
        advanceSeconds(6 * failingCall);
        objects.setConditions(new Conditions(slow.latency(), 1));
        advanceSeconds(6);
        server.failReads(0);
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(30);

        assertThat(requireNonNull(status(server).span()).revision()).isEqualTo(last);
        assertRestores(new Latest(), last);
    }

    @Test
    void restoresWhatIsIntactOnRequest() throws IOException {
        var server = withThreeCheckpoints();
        put(server, "lost", "v");
        advanceSeconds(2);
        var lost = namesIn("changes").getLast();
        put(server, "last", "v");
        advanceSeconds(2);
        server.crash();
        damage(lost, true);
        damage(namesIn("values").getFirst(), false);

        assertThatThrownBy(() -> restore(new Latest())).hasMessageContaining("--partial");
        var missing = new ArrayList<String>();
        var partial =
                objects.archive("")
                        .reader()
                        .read(
                                new Latest(),
                                true,
                                Progress.IGNORED,
                                point -> {
                                    var content = load(point);
                                    missing.addAll(point.missing());
                                    return content;
                                });

        assertThat(keysOf(partial))
                .contains("last", "hot", "cold9")
                .doesNotContain("lost", "cold0");
        assertThat(missing)
                .satisfiesExactly(
                        changes -> assertThat(changes).startsWith("the changes after revision"),
                        keys ->
                                assertThat(keys)
                                        .startsWith(
                                                "up to 5 keys that were last written"
                                                        + " from revision 2 to 6"));
    }

    @Test
    void acceptsNothingThatAnotherKeyHasWritten() {
        put(members.alone(BACKUP), "k", "v");
        advanceSeconds(6);
        var other = keys("other");

        assertThatThrownBy(() ->
                        new Archive(objects, other, "")
                                .reader()
                                .read(new Latest(), Progress.IGNORED, point -> point))
                .hasMessageContaining("is forged");
    }

    /// Whatever keys the leaders before it had, however it spells the URL, and whatever is left.
    @ParameterizedTest
    @CsvSource({
        "a, backups, ''",
        "none a, backups, ''",
        "a b, backups, ''",
        "a none, backups, ''",
        "a, backups/, ''",
        "a, backups, changes",
        "a, backups, checkpoints",
    })
    void aLeaderWithoutAKeyAddsNothingToAnEncryptedTimeline(
            String earlierKeys, String url, String damaged) {
        var server = members.add(VirtualMembers.settings(1, 1, BACKUP));
        for (var key : earlierKeys.split(" ", -1)) {
            writeWith(keys(key), server);
        }
        namesIn(damaged).forEach(name -> damage(name, false));
        var before = new TreeMap<>(objects.objects());

        server.configure(VirtualMembers.settings(1, 1, Map.of("backup.url", url)));
        writeWith(Keyring.NONE, server);

        assertThat(objects.objects()).isEqualTo(before);
        assertThat(status(server).span()).isNull();
        assertThat(status(server).age()).isGreaterThan(Duration.ofSeconds(5));
    }

    @Test
    void aKeyThatIsAddedToAnIdleClusterCountsAtOnce() {
        var server = members.add(VirtualMembers.settings(1, 1, BACKUP));
        writeWith(Keyring.NONE, server);
        server.backUpWith(keys("a"));
        members.restart(server);
        advanceSeconds(12);
        var before = new TreeMap<>(objects.objects());

        writeWith(Keyring.NONE, server);

        assertThat(objects.objects()).isEqualTo(before);
    }

    @Test
    void catchesUpWhenTheKeyIsBack() throws IOException {
        var server = members.alone(BACKUP);
        advanceSeconds(6);
        var revision = writeWith(Keyring.NONE, server);

        writeWith(objects.archive("").keys(), server);

        assertRestores(new Revision(revision), revision);
    }

    @Test
    void anotherDestinationNeedsNoKey() {
        var server = members.alone(BACKUP);
        advanceSeconds(6);
        server.configure(VirtualMembers.settings(1, 1, Map.of("backup.url", "plain")));
        objects.objects().clear(); // All URLs lead to this store.

        var revision = writeWith(Keyring.NONE, server);

        assertThat(requireNonNull(status(server).span()).revision()).isEqualTo(revision);
    }

    private static Keyring keys(String key) {
        return key.equals("none")
                ? Keyring.NONE
                : new Keyring(List.of(Bytes.of(key)), Keyring.Cipher.NONE);
    }

    /// Starts a cluster of one anew with these keys, and gives it time to upload a write.
    private long writeWith(Keyring keys, SimulatedServer server) {
        server.crash();
        server.backUpWith(keys);
        server.start();
        var revision = put(members.leader(List.of(server)), "k", "v");
        advanceSeconds(12);
        return revision;
    }

    @Test
    void aLeaderWhoseClockJumpsAheadLeavesTheTimesRight() throws IOException {
        var leader = members.leader(members.three(BACKUP));
        var witness =
                members.cluster().members().stream()
                        .filter(each -> !each.equals(leader))
                        .findFirst()
                        .orElseThrow();
        advanceSeconds(4);
        var acknowledged = new TreeMap<Instant, Long>();
        for (var second = 0; second < 30; second++) {
            if (second == 0 || second == 3) {
                leader.host().offsetWallClock(Duration.ofMinutes(second == 0 ? 30 : 0).toNanos());
            }
            var revision = put(leader, "k", "v" + second);
            acknowledged.put(witness.host().timeOfDay().plusMillis(500), revision);
            advanceSeconds(1);
        }
        advanceSeconds(6);

        for (var write : acknowledged.entrySet()) {
            assertRestores(new Time(write.getKey()), write.getValue());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"values", "checkpoints", "changes"})
    void replacesObjectsThatStayUnreadableAndIsNotHealthyUntilThen(String kind) throws IOException {
        var server = members.alone(BACKUP);
        put(server, "a", "1");
        members.advance(Duration.ofMinutes(61));
        var revision = put(server, "b", "2");
        advanceSeconds(10);
        var archived = new HashSet<>(namesIn(kind));
        assertThat(archived).isNotEmpty();
        objects.makeUnreadable(archived::contains);
        objects.listen((name, _) -> archived.remove(name));

        var problems = new HashSet<Kind>();
        for (var second = 0; second < 1_500; second += 5) {
            advanceSeconds(5);
            var verdict = server.running().kernel().health().verdict();
            verdict.getProblemsList().forEach(problem -> problems.add(problem.getKind()));
        }

        assertThat(problems).containsAnyOf(Kind.BACKUP_OVERDUE, Kind.BACKUP_DAMAGED);
        assertThat(status(server).checkOutage()).isZero();
        objects.objects().keySet().removeAll(archived);
        assertRestores(new Latest(), revision);
    }

    @Test
    void uploadsWhileSlowDeletionsExpireObjects() {
        var server = members.alone(Map.of("backup.url", "backups", "backup.retention_secs", "300"));
        objects.setConditions(new Conditions(new Delay(200_000_000, 1), 0));
        var peak = 0;

        for (var second = 0; second < 1_000; second += 2) {
            put(server, "k", "v" + second);
            advanceSeconds(2);
            peak = Math.max(peak, namesIn("changes").size());
            assertThat(second < 20 ? Duration.ZERO : status(server).age())
                    .isLessThan(Duration.ofSeconds(12));
        }

        assertThat(peak).as("objects have expired").isLessThan(160);
    }

    /// The destination fails once the cluster is founded, and before its first upload.
    private SimulatedServer aloneInAnOutage(Map<String, String> more) {
        var server = members.start(VirtualMembers.settings(1, 1, more));
        objects.setConditions(Conditions.DOWN);
        members.awaitLeader(server);
        return server;
    }

    /// They share the values of ten keys, in two objects.
    private SimulatedServer withThreeCheckpoints() {
        members.cluster().limitBackupObjects(1_000);
        var server = aloneInAnOutage(Map.of("backup.url", "backups", "backup.interval_secs", "1"));
        for (var i = 0; i < 10; i++) {
            put(server, "cold" + i, "x".repeat(150));
        }
        objects.setConditions(Conditions.GOOD);
        advanceSeconds(3);
        while (namesIn("checkpoints").size() < 3) {
            put(server, "hot", "x".repeat(6_000));
            advanceSeconds(2);
        }
        return server;
    }

    private void damage(String name, boolean isDeleted) {
        var bytes = requireNonNull(objects.objects().remove(name)).toArray();
        bytes[bytes.length / 2] ^= 1;
        if (!isDeleted) {
            objects.objects().put(name, Bytes.owning(bytes));
        }
    }

    private static List<String> keysOf(StoreContent content) throws IOException {
        var keys = new ArrayList<String>();
        content.keyValues(keyValue -> keys.add(keyValue.key().text()));
        return keys;
    }

    private void assertRestores(RestoreTarget target, long revision) throws IOException {
        var store = restore(target);
        var found = new ArrayList<io.balsa.kv.store.model.KeyValue>();
        store.keyValues(found::add);

        assertThat(store.revision()).as("%s", target).isEqualTo(revision);
        assertThat(found)
                .containsExactlyInAnyOrderElementsOf(
                        members.cluster().ledger().keyValuesAt(revision).values());
    }

    private StoreContent restore(RestoreTarget target) throws IOException {
        return objects.archive(timeline)
                .reader()
                .read(target, Progress.IGNORED, ContinuousBackupTest::load);
    }

    private static StoreContent load(RestorePoint point) throws IOException {
        var store = new KvStore();
        store.restore(point);
        return store.content();
    }

    private List<String> namesIn(String directory) {
        return objects.objects().keySet().stream()
                .filter(name -> name.contains("/" + directory + "/"))
                .toList();
    }

    private long put(SimulatedServer server, String key, String value) {
        var put = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
        return KVGrpc.newBlockingStub(channel(server)).put(put.build()).getHeader().getRevision();
    }

    private void compact(SimulatedServer server, long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        var _ = KVGrpc.newBlockingStub(channel(server)).compact(request.build());
    }

    private ManagedChannel channel(SimulatedServer server) {
        return channels.computeIfAbsent(server, members::channel);
    }

    private static BackupStatus status(SimulatedServer server) {
        return requireNonNull(requireNonNull(server.running().backups()).status());
    }

    private void advanceSeconds(int seconds) {
        members.advance(Duration.ofSeconds(seconds));
    }

    private Instant now() {
        return members.cluster().members().getFirst().host().timeOfDay();
    }
}
