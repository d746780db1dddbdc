package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.model.MembershipChange.AddVoters;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A member that starts with damaged files deletes no revision file that may be the last copy.
@Tag("extended")
class LastCopyTest {
    private static final int KEYS = 200;
    private static final Map<String, String> SMALL_FILES =
            Map.of(
                    "internal.file_bytes", "65536",
                    "internal.log_retention_entries", "0");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void theLastMemberOfAShrunkClusterServesItsIntactValues() throws IOException {
        var servers = members.three(SMALL_FILES);
        var last = members.leader(servers);
        for (var other : members.followers(servers)) {
            members.await(last.running().kernel().node().membership().remove(other.id()));
            other.switchOff();
        }
        fill(List.of(last));
        members.stop(last);
        var files = finishedFiles(last);
        last.flipBit(files.getLast(), 8 * 1_000);

        last.start();

        assertThat(finishedFiles(last)).containsAll(files);
        assertThat(new StoreClient(members, last).get("key-0", 0)).isEqualTo(value(0));
    }

    @Test
    void membersWithDifferentDamagedValuesKeepServing() throws IOException {
        var servers = members.three(SMALL_FILES);
        fill(servers);
        servers.forEach(members::stopWithoutTransfer);
        for (var server : servers) {
            server.flipBit(
                    finishedFiles(server).getLast(), 8 * (20_000 * server.id().value() - 500));
        }

        servers.forEach(SimulatedServer::start);

        for (var server : servers) {
            assertThat(new StoreClient(members, server).get("key-0", 0)).isEqualTo(value(0));
        }
    }

    @Test
    void keepsItsOtherFilesWhileOneIsMissing() throws IOException {
        var servers = members.three(SMALL_FILES);
        fill(servers);
        servers.forEach(members::stopWithoutTransfer);
        var damaged = servers.getLast();
        damaged.storeDisk().delete(finishedFiles(damaged).getFirst());
        var intact = finishedFiles(damaged);

        damaged.start();
        members.advance(Duration.ofMinutes(1));
        members.restart(damaged);
        members.advance(Duration.ofMinutes(1));

        assertThat(damaged.storeDisk().list()).containsAll(intact);
        assertThat(damaged.running().replica().upkeep().isDamaged()).isTrue();
        servers.forEach(SimulatedServer::start);
        awaitRecovery(damaged);
    }

    @Test
    void aFirstMemberWhoseSettingsListNoPeersRecoversFromTheMembersThatJoinedIt()
            throws IOException {
        var first = members.alone(SMALL_FILES);
        var membership = first.running().kernel().node().membership();
        for (var id = 2; id <= 3; id++) {
            var joiner = members.start(VirtualMembers.joining(id, List.of(first)));
            var address = Map.of(joiner.id(), joiner.config().node().advertised().toString());
            members.await(membership.change(new AddVoters(new TreeMap<>(address))));
        }
        fill(members.cluster().members());
        members.stop(first);
        first.storeDisk().delete(finishedFiles(first).getFirst());

        first.start();

        awaitRecovery(first);
    }

    /// Its checkpoint is in the middle of a file, finished files follow, and its tail is torn.
    @ParameterizedTest
    @CsvSource({".log, true, 30", ".log, false, 1", "ballot, true, 1", ".snapshot, true, 1"})
    void theRevisionsThatALostLogCannotReplayRepairTheOthers(
            String lost, boolean isMissing, int crashPoints) throws IOException {
        var servers = members.three(SMALL_FILES);
        var last = members.followers(servers).getFirst();
        var others = servers.stream().filter(each -> !each.equals(last)).toList();
        fill(servers, 0, KEYS / 2);
        fill(others, KEYS / 2, KEYS);
        last.running().replica().upkeep().sync();
        servers.forEach(members::stopWithoutTransfer);
        servers.forEach(each -> each.disk().powerOn());
        for (var other : others) {
            delete(other.storeDisk(), "");
        }
        try (var tail = last.storeDisk().grow(files(last.storeDisk(), ".tail").getFirst())) {
            tail.append(ByteBuffer.allocate(1));
            tail.sync();
        }
        if (isMissing) {
            delete(last.disk(), lost);
        } else {
            last.disk().flipBit(files(last.disk(), lost).getFirst(), 8 * 5_000);
        }
        var copies = servers.stream().map(SimulatedServer::copyData).toList();

        for (var operations = 0; operations < crashPoints; operations++) {
            servers.forEach(SimulatedServer::crash);
            copies.forEach(Runnable::run);
            others.forEach(SimulatedServer::start);
            members.awaitLeader(others.getFirst());
            last.start();
            last.disk().losePowerAfter(operations, last::crash);
            members.advance(Duration.ofSeconds(1));
            last.disk().cancelPowerFailure();
            last.start();
            members.await(last::isUp);

            members.await(() ->
                    others.stream()
                            .noneMatch(each -> each.running().replica().upkeep().isDamaged()));
            assertHasAllValues(others.getFirst());
        }
        members.advance(Duration.ofSeconds(20));
        assertHasAllValues(last);
        members.await(last.running().kernel().node().trigger().snapshot());
        members.advance(Duration.ofSeconds(2));
        assertThat(files(last.storeDisk(), ".kept")).isEmpty();
    }

    private static void delete(Disk disk, String suffix) throws IOException {
        for (var name : files(disk, suffix)) {
            disk.delete(name);
        }
    }

    private static String value(int key) {
        return "%04d".formatted(key).repeat(500);
    }

    private void fill(List<SimulatedServer> servers) {
        fill(servers, 0, KEYS);
    }

    /// Afterwards the revision files have the only copy of most values: the log is purged.
    private void fill(List<SimulatedServer> servers, int first, int end) {
        var client = new StoreClient(members, servers.getFirst());
        for (var key = first; key < end; key++) {
            client.put("key-" + key, value(key));
        }
        members.advance(Duration.ofSeconds(1));
        for (var server : servers) {
            members.await(server.running().kernel().node().trigger().snapshot());
        }
        members.advance(Duration.ofSeconds(2));
    }

    private static List<String> finishedFiles(SimulatedServer server) throws IOException {
        if (!server.isUp()) {
            server.disk().powerOn();
        }
        return files(server.storeDisk(), ".rev");
    }

    private static List<String> files(Disk disk, String suffix) throws IOException {
        return disk.list().stream().filter(name -> name.endsWith(suffix)).toList();
    }

    private void awaitRecovery(SimulatedServer server) {
        members.await(() -> server.running().kernel().upkeep().progress().repairedFiles() > 0);
        assertHasAllValues(server);
    }

    private void assertHasAllValues(SimulatedServer server) {
        var client = new StoreClient(members, server);
        for (var key = 0; key < KEYS; key++) {
            assertThat(client.get("key-" + key, 0)).isEqualTo(value(key));
        }
    }
}
