package io.balsa.verification.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.DiskState;
import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The table of full disks: fullness × role × lag, for every way to run the library.
///
/// Each row tells the same story. A cluster has some data, and disks become short of space. The
/// application deletes that data, and then keeps overwriting a few keys, with far more bytes than
/// are free. Every write must succeed and every member must catch up, without an operator.
class FullDiskTest {
    private static final long DISK_BYTES = 4 << 20;
    private static final int VALUE_BYTES = 10_000;
    private static final int OLD_KEYS = 100;
    private static final int HOT_KEYS = 4;
    private static final int WRITES = 300;

    @RegisterExtension final VirtualMembers servers = new VirtualMembers();

    enum Subject {
        MEMBER,
        HOST,
        SERVER
    }

    enum Fullness {
        /// The disk is smaller than what is written.
        SMALL,

        /// Another program leaves only the reserve, and half as much again.
        NEARLY_FULL,

        /// Another program takes the last byte.
        FULL
    }

    /// Whose disk is short.
    enum Role {
        LEADER,
        FOLLOWER,
        ALL
    }

    enum Lag {
        NONE,

        /// A follower is down during the writes. If only a follower's disk is short, it is that.
        BEHIND
    }

    static List<Arguments> table() {
        var rows = new ArrayList<Arguments>();
        for (var subject : Subject.values()) {
            for (var fullness : Fullness.values()) {
                for (var role : Role.values()) {
                    for (var lag : Lag.values()) {
                        rows.add(Arguments.of(subject, fullness, role, lag));
                    }
                }
            }
        }
        return rows;
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("table")
    void theClusterKeepsWriting(Subject subject, Fullness fullness, Role role, Lag lag)
            throws IOException {
        var cluster = deploy(subject);
        var leader = leader(cluster);
        var follower = (leader + 1) % Deployment.SIZE;
        var affected =
                switch (role) {
                    case LEADER -> List.of(leader);
                    case FOLLOWER -> List.of(follower);
                    case ALL -> List.of(0, 1, 2);
                };
        affected.forEach(process -> cluster.disk(process).limitCapacity(DISK_BYTES));
        write(cluster, OLD_KEYS, OLD_KEYS, VALUE_BYTES);
        cluster.advance(Duration.ofSeconds(5));
        for (var process : affected) {
            fill(cluster, process, fullness);
        }
        if (lag == Lag.BEHIND) {
            cluster.stop(follower);
        }
        cluster.advance(Duration.ofSeconds(2));

        cluster.deleteAll();
        write(cluster, WRITES, HOT_KEYS, VALUE_BYTES);
        if (lag == Lag.BEHIND) {
            cluster.start(follower);
        }

        assertAllCatchUp(cluster);
    }

    /// A disk of 300 MiB and segments of 32 MiB, at 1:64. No group reaches its own threshold for a
    /// snapshot, nor the host its limit for all logs.
    @Test
    void fiftyGroupsNeverFillTheDiskOfTheirHost() {
        var cluster = new LibraryDeployment(new HostAssembly(50, (32 << 20) / 64));
        processes().forEach(process -> cluster.disk(process).limitCapacity((300 << 20) / 64));

        for (var round = 0; round < 30; round++) {
            write(cluster, 50, 50, 4_000);
            assertThat(processes().mapToObj(cluster::states).flatMap(List::stream))
                    .allMatch(state -> state.disk() == DiskState.WRITABLE);
        }

        assertAllCatchUp(cluster);
    }

    /// The leader could have the whole backlog in flight, and would resend what is dropped.
    @Test
    void aFollowerWithLittleRoomIsSentEachEntryAboutOnce() throws IOException {
        var cluster = new LibraryDeployment(new MemberAssembly());
        var follower = (leader(cluster) + 1) % Deployment.SIZE;
        cluster.disk(follower).limitCapacity(2 * DISK_BYTES);
        cluster.advance(Duration.ofSeconds(2));
        cluster.stop(follower);
        write(cluster, 1_000, HOT_KEYS, VALUE_BYTES);
        var sentBefore = cluster.sentBytes();

        cluster.start(follower);

        assertAllCatchUp(cluster);
        assertThat(cluster.sentBytes() - sentBefore).isLessThan(1_200L * VALUE_BYTES);
    }

    private Deployment deploy(Subject subject) {
        return switch (subject) {
            case MEMBER -> new LibraryDeployment(new MemberAssembly());
            case SERVER -> new ServerDeployment(servers);
            case HOST -> new LibraryDeployment(new HostAssembly(HOT_KEYS, Deployment.FILE_BYTES));
        };
    }

    private static IntStream processes() {
        return IntStream.range(0, Deployment.SIZE);
    }

    private static int leader(Deployment cluster) {
        return processes()
                .filter(process -> cluster.states(process).getFirst().isLeader())
                .findFirst()
                .orElseThrow();
    }

    private static void write(Deployment cluster, int writes, int keys, int valueBytes) {
        for (var write = 0; write < writes; write++) {
            cluster.put(write % keys, valueBytes);
            cluster.advance(Duration.ofMillis(10));
        }
    }

    private static void fill(Deployment cluster, int process, Fullness fullness)
            throws IOException {
        var disk = cluster.disk(process);
        var space = cluster.space(process);
        var bytes =
                switch (fullness) {
                    case SMALL -> 0;
                    case NEARLY_FULL -> space.freeBytes() - space.reserveBytes() * 3 / 2;
                    case FULL -> disk.freeBytes();
                };
        disk.directory("other").create("file", bytes).close();
    }

    private static void assertAllCatchUp(Deployment cluster) {
        cluster.advance(Duration.ofSeconds(30));
        var expected = cluster.states(0).stream().map(RaftState::commitIndex).toList();
        processes()
                .forEach(process ->
                        assertThat(cluster.states(process))
                                .allMatch(state -> state.disk() == DiskState.WRITABLE)
                                .extracting(RaftState::appliedIndex)
                                .isEqualTo(expected));
    }
}
