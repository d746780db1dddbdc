package io.balsa.server.kernel.space;

import static io.balsa.wire.v1.ClusterHealth.Status.HEALTHY;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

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

/// Catching up needs no more disk space than keeping up.
@Tag("extended")
class CatchUpSpaceTest {
    /// They take more than half of a disk.
    private static final int KEYS = 230;

    private static final long DISK_BYTES = 4 << 20;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// @param idleSeconds after two minutes, the leader has given up its offer of an older snapshot
    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    void aFollowerThatWasPausedWhileAllDataWasRewrittenCatchesUp(int idleSeconds) {
        var servers = threeWithSmallDisks();
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);
        client.put("cold", "a");
        writeAll(client, "a");
        var process = requireNonNull(follower.process());
        process.pause();
        writeAll(client, "b");
        members.advance(Duration.ofSeconds(idleSeconds));

        process.resume();

        assertCatchesUp(follower, leader);
    }

    @Test
    void aFollowerThatHasLostItsSnapshotCatchesUp() throws IOException {
        var servers = threeWithSmallDisks();
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);
        client.put("cold", "a");
        writeAll(client, "a");
        members.stop(follower);
        writeAll(client, "b");
        follower.disk().powerOn();
        for (var file : follower.disk().list()) {
            if (file.endsWith(".snapshot")) {
                follower.disk().flipBit(file, Byte.SIZE * 4_100L);
            }
        }

        follower.start();

        members.await(follower::isUp);
        assertThat(follower.disk().list()).anyMatch(name -> name.endsWith(".damaged"));
        assertCatchesUp(follower, leader);
    }

    /// The others had time to clean after each compaction. The log arrives without such pauses.
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 4", "8, 1", "12, 4"})
    void aFollowerThatReturnsNearlyFullCleansWhileItReceivesTheLog(
            int freeMebibytes, int compactions) throws IOException {
        var servers = members.three(Map.of("internal.file_bytes", "1048576"));
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        var client = new StoreClient(members, leader);
        var revision = writeHistory(client, "old", 30_000_000);
        var trigger = follower.running().kernel().node().trigger();
        var _ = trigger.snapshot().thenAccept(last -> trigger.purge(last.index()));
        members.advance(Duration.ofSeconds(5));
        members.stop(follower);
        for (var round = 0; round < compactions; round++) {
            client.compact(revision);
            revision = writeHistory(client, "new" + round, 15_000_000);
        }
        follower.disk().powerOn();
        follower.storeDisk().delete("reserve");
        follower.disk().limitCapacity(follower.disk().usedBytes() + (freeMebibytes << 20));

        follower.start();

        members.advance(Duration.ofSeconds(10));
        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().appliedIndex());
        assertThat(follower.running().kernel().node().diskSpace().isFull()).isFalse();
    }

    /// A compaction leaves something of every file. Returns the last revision.
    private static long writeHistory(StoreClient client, String prefix, int bytes) {
        var value = "x".repeat(200_000);
        var revision = 0L;
        for (var i = 0; i < bytes / value.length(); i++) {
            client.put(prefix + "-" + i, "cold");
            revision = client.put("hot", value);
        }
        return revision;
    }

    private List<SimulatedServer> threeWithSmallDisks() {
        var servers =
                members.three(
                        Map.of(
                                "internal.file_bytes",
                                "65536",
                                "snapshot.bytes_max",
                                "262144",
                                "internal.in_flight_messages_max",
                                "4",
                                "internal.log_retention_bytes",
                                "65536"));
        servers.forEach(each -> each.disk().limitCapacity(DISK_BYTES));
        return servers;
    }

    private void assertCatchesUp(SimulatedServer follower, SimulatedServer leader) {
        var client = new StoreClient(members, leader);
        for (var i = 0; i < 300; i++) {
            client.put("small", ""); // Fails during NOSPACE.
            members.advance(Duration.ofMillis(100));
            assertThat(follower.running().kernel().node().diskSpace().isFull()).isFalse();
        }
        assertThat(follower.state().appliedIndex()).isEqualTo(leader.state().appliedIndex());
        assertThat(leader.running().kernel().health().verdict().getStatus()).isEqualTo(HEALTHY);
        members.restart(follower);
        members.awaitLeader(follower);
        var reader = new StoreClient(members, follower);
        assertThat(reader.get("cold", 0)).isEqualTo("a");
        for (var key = 0; key < KEYS; key++) {
            assertThat(reader.get("key-" + key, 0)).startsWith("b");
        }
    }

    private void writeAll(StoreClient client, String letter) {
        for (var key = 0; key < KEYS; key++) {
            var revision = client.put("key-" + key, letter.repeat(10_000));
            if (key % 10 == 9) {
                client.compact(revision);
            }
            members.advance(Duration.ofMillis(200));
        }
    }
}
