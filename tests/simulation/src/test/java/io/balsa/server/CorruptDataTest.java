package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;

import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.kernel.restore.Salvage;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Flips a bit of a stopped member's files, and starts it again.
@Tag("extended")
class CorruptDataTest {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[20_000]);
    private static final int KEYS = 80;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @ParameterizedTest
    @ValueSource(strings = {".log", ".snapshot"})
    void peersRepairCorruptData(String suffix) throws IOException {
        var corrupt = stoppedFollowerWithASnapshot();
        flipABit(corrupt, suffix, 0);

        corrupt.start();

        members.await(corrupt::isUp);
        assertThat(corrupt.disk().list()).anyMatch(name -> name.endsWith(".damaged"));
        assertRecovers(corrupt);
    }

    /// They would fill its disk completely before the other members stop the puts.
    @ParameterizedTest
    @CsvSource({".log,true", ".log,false", ".snapshot,true", ".snapshot,false"})
    void aRecoveredMemberDeletesQuarantinedFilesIfSpaceIsShort(String suffix, boolean isCutOff)
            throws IOException {
        var corrupt = stoppedFollowerWithASnapshot();
        flipABit(corrupt, suffix, 0);
        corrupt.start();
        members.await(corrupt::isUp);
        if (isCutOff) {
            members.separate(corrupt);
        } else {
            assertRecovers(corrupt);
            members.advance(Duration.ofSeconds(5));
            assertThat(corrupt.disk().list()).anyMatch(name -> name.endsWith(".damaged"));
        }

        corrupt.disk().limitCapacity(0);
        members.advance(Duration.ofSeconds(5));

        assertThat(corrupt.running().kernel().node().diskSpace().isNearlyFull()).isTrue();
        assertThat(corrupt.disk().list().stream().anyMatch(name -> name.endsWith(".damaged")))
                .isEqualTo(isCutOff);
    }

    @Test
    void aDamagedValueInTheTailIsRepairedWithoutDiscardingAnything() throws IOException {
        var corrupt = stoppedFollowerWithASnapshot("10000");
        flipABitOfTheFirstValue(corrupt);

        corrupt.start();

        assertThat(corrupt.running().repairs()).isEmpty();
        members.await(() -> corrupt.running().kernel().upkeep().progress().repairedFiles() == 1);
        assertThat(corrupt.disk().filesWithFlippedBits()).isEmpty();
        assertRecovers(corrupt);
    }

    @Test
    void anIdleLeaderReplacesACorruptSnapshotThatAFollowerNeeds() throws IOException {
        var behind = stoppedFollowerWithASnapshot();
        var leader =
                members.leader(
                        members.cluster().members().stream()
                                .filter(SimulatedServer::isUp)
                                .toList());
        members.await(leader.running().kernel().node().trigger().snapshot());
        for (var name : leader.disk().list()) {
            if (name.endsWith(".snapshot") || name.endsWith(".delta")) {
                leader.disk().flipBit(name, Byte.SIZE * 4_200L);
            }
        }

        behind.start();

        assertRecovers(behind);
    }

    @Test
    void aMemberThatCanReplayItsLogIsStillForced() throws IOException {
        var last = stoppedFollowerWithASnapshot("10000");
        var cluster = requireNonNull(last.identity()).cluster();
        members.cluster().members().stream()
                .filter(SimulatedServer::isUp)
                .forEach(SimulatedServer::crash);
        flipABit(last, ".snapshot", 0);

        last.forceNewCluster();

        members.awaitLeader(last);
        put(last, "forced");
        assertThat(requireNonNull(last.identity()).cluster()).isNotEqualTo(cluster);
        assertThat(keysAt(last)).hasSize(2 * KEYS);
    }

    @Test
    void failingReadsDestroyNothing() throws IOException {
        var stopped = stoppedFollowerWithASnapshot();
        var disk = stopped.disk();
        disk.powerOn();
        stopped.openStores().close();
        var files = List.of(disk.list(), stopped.storeDisk().list());

        stopped.failReads(0.05);
        var failures = 0;
        for (var attempt = 0; attempt < 200; attempt++) {
            try (var stores = stopped.openStores()) {
                assertThat(stores.repairs()).isEmpty();
            } catch (IOException _) {
                failures++;
            }
        }

        assertThat(failures).isPositive();
        assertThat(List.of(disk.list(), stopped.storeDisk().list())).isEqualTo(files);
    }

    @Test
    void failingReadsStopNoSalvage() throws IOException {
        var stopped = stoppedFollowerWithASnapshot();
        var disk = stopped.disk();
        disk.powerOn();
        var log = new SegmentFiles(disk, members.cluster().hardware().segmentBytes());
        var source = new Salvage.Source(0, log, disk, stopped.storeDisk(), stopped.recoveryDisk());

        stopped.failReads(0.05);
        for (var attempt = 0; attempt < 20; attempt++) {
            var scratch = new SimulatedDisk(new SplittableRandom(attempt));
            var revision =
                    Salvage.read(
                            List.of(source),
                            scratch,
                            Progress.IGNORED,
                            result -> result.content().revision());
            assertThat(revision).isGreaterThan(KEYS);
        }
    }

    /// The others have written more since it stopped.
    private SimulatedServer stoppedFollowerWithASnapshot() {
        return stoppedFollowerWithASnapshot("0");
    }

    private SimulatedServer stoppedFollowerWithASnapshot(String retainedEntries) {
        var servers =
                members.three(
                        Map.of(
                                "snapshot.entries_max",
                                "50",
                                "internal.log_retention_entries",
                                retainedEntries));
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        put(leader, "before");
        members.await(() ->
                follower.state().appliedIndex() > KEYS
                        && follower.state().log().snapshot().index() > 0);
        members.stop(follower);
        put(leader, "after");
        return follower;
    }

    private void assertRecovers(SimulatedServer repaired) {
        var leader = members.leader(members.cluster().members());
        members.await(() -> repaired.state().logTrust() == LogTrust.PROVEN);
        members.await(() -> repaired.state().appliedIndex() >= leader.state().commitIndex());
        assertThat(keysAt(repaired)).hasSize(2 * KEYS).isEqualTo(keysAt(leader));
    }

    /// Two of three members are corrupt in different ways. The third is intact and has all data.
    @Test
    void aDamagedMajorityRecoversOnceTheIntactMemberStarts() throws IOException {
        var servers = members.three();
        put(members.leader(servers), "key");
        members.await(() ->
                servers.stream().map(it -> it.state().appliedIndex()).distinct().count() == 1);
        servers.forEach(members::stop);
        flipABit(servers.get(0), ".log", 1);
        flipABit(servers.get(1), ".log", 5);

        servers.getFirst().start();
        assertThatThrownBy(
                        () -> keysAt(servers.getFirst()),
                        "an empty store is no old state of the cluster")
                .isInstanceOf(StatusRuntimeException.class);
        servers.forEach(SimulatedServer::start);

        members.await(() -> servers.stream().allMatch(SimulatedServer::isUp));
        servers.forEach(members::awaitLeader);
        for (var server : servers) {
            members.await(() -> server.state().logTrust() == LogTrust.PROVEN);
            assertThat(keysAt(server)).hasSize(KEYS);
        }
    }

    private List<KeyValue> keysAt(SimulatedServer server) {
        return KVGrpc.newBlockingStub(members.channel(server)).range(allKeys()).getKvsList();
    }

    private static RangeRequest allKeys() {
        return RangeRequest.newBuilder()
                .setKey(zero())
                .setRangeEnd(zero())
                .setSerializable(true)
                .build();
    }

    private void put(SimulatedServer server, String prefix) {
        var keys = KVGrpc.newBlockingStub(members.channel(server));
        for (var number = 0; number < KEYS; number++) {
            var key = ByteString.copyFromUtf8(prefix + number);
            keys.put(PutRequest.newBuilder().setKey(key).setValue(VALUE).build());
        }
    }

    private static ByteString zero() {
        return ByteString.copyFrom(new byte[1]);
    }

    private static void flipABitOfTheFirstValue(SimulatedServer server) throws IOException {
        server.disk().powerOn();
        server.flipBit(server.storeDisk().list().getFirst(), Byte.SIZE * VALUE.size() / 2);
    }

    /// Within the first entry of a log, the index in a snapshot, or the first metadata in a tail.
    ///
    /// @param skipped how many older files with this suffix to skip
    private static void flipABit(SimulatedServer server, String suffix, int skipped)
            throws IOException {
        var disk = server.disk();
        disk.powerOn();
        var revisions =
                server.storeDisk().list().stream()
                        .map(name -> SimulatedServer.STORE_DIRECTORY + "/" + name);
        var file =
                Stream.concat(disk.list().stream(), revisions)
                        .filter(name -> name.endsWith(suffix))
                        .skip(skipped)
                        .findFirst()
                        .orElseThrow();
        var position =
                switch (suffix) {
                    case ".snapshot" -> 4_200L;
                    default -> VALUE.size() / 2;
                };
        disk.flipBit(file, Byte.SIZE * position);
    }
}
