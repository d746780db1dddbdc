package io.balsa.server.service.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MembershipChange.AddVoters;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A member that starts with damaged revision files deletes none that may be the last copy.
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
            members.await(last.running().member().node().membership().remove(other.id()));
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
        var membership = first.running().member().node().membership();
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

    private static String value(int key) {
        return "%04d".formatted(key).repeat(500);
    }

    /// Afterwards the revision files have the only copy of most values: the log is purged.
    private void fill(List<SimulatedServer> servers) {
        var client = new StoreClient(members, servers.getFirst());
        for (var key = 0; key < KEYS; key++) {
            client.put("key-" + key, value(key));
        }
        members.advance(Duration.ofSeconds(1));
        for (var server : servers) {
            members.await(server.running().member().node().trigger().snapshot());
        }
        members.advance(Duration.ofSeconds(2));
    }

    private static List<String> finishedFiles(SimulatedServer server) throws IOException {
        if (!server.isUp()) {
            server.disk().powerOn();
        }
        return server.storeDisk().list().stream().filter(name -> name.endsWith(".rev")).toList();
    }

    private void awaitRecovery(SimulatedServer server) {
        members.await(() -> server.running().member().upkeep().progress().repairedFiles() > 0);
        var client = new StoreClient(members, server);
        for (var key = 0; key < KEYS; key++) {
            assertThat(client.get("key-" + key, 0)).isEqualTo(value(key));
        }
    }
}
