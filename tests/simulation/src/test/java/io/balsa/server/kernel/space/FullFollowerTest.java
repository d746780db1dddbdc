package io.balsa.server.kernel.space;

import static io.balsa.simulator.cluster.SimulatedCluster.peerAddress;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.DiskState;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.MemberAddress;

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

/// The history fills the disk of one follower. The others have space, so there is no `NOSPACE`.
@Tag("extended")
class FullFollowerTest {
    private static final long DISK_BYTES = 4 << 20;
    private static final int ROUNDS = 800;
    private static final Duration AMPLE = Duration.ofMinutes(1);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// The leader may still have the log, and a restart forgets that the disk was full.
    @ParameterizedTest
    @CsvSource({"65536, false", "65536, true", "67108864, false", "67108864, true"})
    void itRecoversAfterACompaction(int retainedBytes, boolean restarts) {
        var full = fill(retainedBytes, "a");
        if (restarts) {
            members.restart(full.follower);
        }

        full.client.compact(full.revision);

        assertRecovers(full);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 11, 25})
    void itRecoversFromAPowerCutAfterItHasDeletedFiles(int operations) {
        var full = fill(64 << 20, "a");
        var upkeep = full.follower.running().kernel().upkeep();
        full.client.compact(full.revision);
        members.await(() -> !upkeep.statistics().damaged().isEmpty());

        full.follower.disk().losePowerAfter(operations, full.follower::crash);
        members.await(() -> !full.follower.hasProcess());
        start(full.follower);

        assertRecovers(full);
    }

    @Test
    void itDeletesNothingWhileOnlyTheLeaderIsKnownToHaveIt() throws IOException {
        var full = fill(64 << 10, "a");
        var files = filesOf(full.follower);

        full.client.compact(full.revision);
        members.stop(full.other);
        members.advance(AMPLE);

        assertThat(filesOf(full.follower)).isEqualTo(files);
        start(full.other);
        assertRecovers(full);
    }

    @Test
    void itDeletesNothingIfWhatIsLeftWouldNotFit() throws IOException {
        var full = fill(64 << 10, "a".repeat(6_000));
        var files = filesOf(full.follower);

        full.client.compact(full.revision);
        members.advance(AMPLE);

        assertThat(filesOf(full.follower)).isEqualTo(files);
    }

    /// One voter is a quorum, but only one copy.
    @Test
    void theLearnerOfASingleVoterDeletesNothing() throws IOException {
        var settings = settings(64 << 10);
        var leader = members.alone(settings);
        var learner = members.start(VirtualMembers.settings(2, 1, settings));
        var address = MemberAddress.newBuilder().setId(2).setPeerAddress(peerAddress(2));
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(leader))
                        .addLearner(AddLearnerRequest.newBuilder().setMember(address).build());
        var full = fill(leader, learner, leader, "a");
        var files = filesOf(learner);

        full.client.compact(full.revision);
        members.advance(AMPLE);

        assertThat(filesOf(learner)).isEqualTo(files);
    }

    private record Full(
            SimulatedServer follower, SimulatedServer other, StoreClient client, long revision) {}

    private static Map<String, String> settings(int retainedBytes) {
        return Map.of(
                "internal.file_bytes", "65536",
                "snapshot.bytes_max", "262144",
                "raft.max_payload_entries", "20",
                "internal.in_flight_messages_max", "4",
                "internal.log_retention_bytes", "" + retainedBytes);
    }

    private Full fill(int retainedBytes, String cold) {
        var servers = members.three(settings(retainedBytes));
        var followers = members.followers(servers);
        return fill(members.leader(servers), followers.getFirst(), followers.getLast(), cold);
    }

    /// A compaction leaves the cold values, which are in every file.
    private Full fill(
            SimulatedServer leader, SimulatedServer follower, SimulatedServer other, String cold) {
        var client = new StoreClient(members, leader);
        follower.disk().limitCapacity(DISK_BYTES);
        var revision = 0L;
        for (var i = 0; i < ROUNDS; i++) {
            client.put("cold-" + i, cold);
            revision = client.put("hot", "x".repeat(10_000));
            members.advance(Duration.ofMillis(50));
        }
        assertThat(follower.state().disk()).isEqualTo(DiskState.FULL);
        return new Full(follower, other, client, revision);
    }

    private void assertRecovers(Full full) {
        members.advance(AMPLE);
        assertThat(full.follower.state().appliedIndex())
                .isEqualTo(full.other.state().appliedIndex());
        assertThat(full.follower.running().kernel().node().diskSpace().isFull()).isFalse();
        members.restart(full.follower);
        members.awaitLeader(full.follower);
        var reader = new StoreClient(members, full.follower);
        for (var i = 0; i < ROUNDS; i++) {
            assertThat(reader.get("cold-" + i, 0)).isEqualTo("a");
        }
    }

    private static void start(SimulatedServer server) {
        server.disk().powerOn();
        server.start();
    }

    private static List<String> filesOf(SimulatedServer server) throws IOException {
        return server.storeDisk().list().stream().filter(name -> name.endsWith(".rev")).toList();
    }
}
