package io.balsa.raft.testkit.simulation;

import static io.balsa.raft.testkit.simulation.FileGroup.LIMITS;
import static io.balsa.raft.testkit.simulation.FileGroup.SECOND;
import static io.balsa.raft.testkit.simulation.FileGroup.VALUE_BYTES;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.testkit.simulation.FileGroup.Member;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Snapshots that refer to files, and repairs of such files.
class FileTransferTest {
    private FileGroup group;
    private Member leader;
    private Member follower;
    private Member other;

    @BeforeEach
    void writeToAll() throws IOException {
        group = new FileGroup();
        leader = group.leader();
        follower = group.followers().getFirst();
        other = group.followers().getLast();
        group.write(10);
    }

    /// Returns the size of the files that the follower has missed.
    private long leaveFollowerBehind() throws IOException {
        var known = follower.files();
        follower.crash();
        group.write(20);
        leader.compact();
        other.compact();
        follower.start();
        return bytes(leader.files().stream().filter(name -> !known.contains(name)).toList());
    }

    private long bytes(List<String> names) throws IOException {
        var sum = 0L;
        for (var name : names) {
            try (var file = leader.disk().open(name)) {
                sum += file.size();
            }
        }
        return sum;
    }

    private void awaitCatchUp() {
        group.await(() -> follower.registers.digest() == other.registers.digest());
    }

    private SnapshotTransfer progress() {
        return requireNonNull(
                requireNonNull(leader.node.state().followers().get(follower.id)).snapshot());
    }

    @Test
    void sendsOnlyTheFilesThatAFollowerLacks() throws IOException {
        var lacking = leaveFollowerBehind();

        awaitCatchUp();

        assertThat(group.takeSentFileBytes()).isEqualTo(lacking);
        assertThat(follower.registers.restores()).isOne();
    }

    @Test
    void throttlesFilesAndCountsThemInItsProgress() throws IOException {
        var lacking = leaveFollowerBehind();
        var start = group.now();
        var all = bytes(leader.files());

        group.pass(SECOND);

        assertThat(progress().bytes()).isGreaterThan(all);
        assertThat(progress().arrivedBytes()).isStrictlyBetween(all - lacking, all);
        awaitCatchUp();
        var throttled = lacking - LIMITS.windowBytes() - LIMITS.chunkBytes();
        assertThat(group.now() - start)
                .isGreaterThan(throttled * SECOND / LIMITS.bytesPerSecondMax());
    }

    @Test
    void resumesAfterTheReceiverRestarts() throws IOException {
        var lacking = leaveFollowerBehind();
        group.pass(SECOND);
        var sent = group.takeSentFileBytes();

        follower.node.close();
        syncPartialFiles();
        follower.start();
        awaitCatchUp();

        assertResumed(lacking, sent);
    }

    /// The operating system keeps them when only the process ends.
    private void syncPartialFiles() throws IOException {
        for (var name : follower.disk().list()) {
            try (var file = follower.disk().grow(name)) {
                file.sync();
            }
        }
    }

    @Test
    void resumesFromANewLeader() throws IOException {
        var lacking = leaveFollowerBehind();
        group.pass(SECOND);
        var sent = group.takeSentFileBytes();

        leader.crash();
        awaitCatchUp();

        assertResumed(lacking, sent);
    }

    private void assertResumed(long lacking, long sent) {
        assertThat(sent).isStrictlyBetween(5L * VALUE_BYTES, lacking - 5L * VALUE_BYTES);
        assertThat(sent + group.takeSentFileBytes())
                .isBetween(lacking, lacking + 2L * LIMITS.windowBytes());
    }

    @Test
    void restartsFromItsOwnAppliedEntryWithoutReadingASnapshot() throws IOException {
        leaveFollowerBehind();
        awaitCatchUp();
        group.write(1);
        group.takeSentFileBytes();

        follower.crash();
        follower.start();

        assertThat(follower.node.state().appliedIndex())
                .isEqualTo(leader.node.state().appliedIndex());
        group.write(1);
        awaitCatchUp();
        assertThat(follower.registers.restores()).isZero();
        assertThat(group.takeSentFileBytes()).isZero();
    }

    private CompletableFuture<ByteBuffer> read(String file, long position) {
        return leader.node.trigger().readFile(follower.id, file, position, 100);
    }

    @Test
    void readsBlocksOfAnotherMemberEvenOnTheLeader() throws IOException {
        var name = leader.files().getLast();
        var content = ByteBuffer.allocate((int) bytes(List.of(name)));
        try (var file = leader.disk().open(name)) {
            file.read(0, content);
        }
        var end = content.capacity();

        assertThat(group.await(read(name, 7))).isEqualTo(content.slice(7, 100));
        assertThat(group.await(read(name, end - 3))).isEqualTo(content.slice(end - 3, 3));
    }

    @Test
    void failsToReadAFileThatTheOtherMemberLacks() {
        assertThatThrownBy(() -> group.await(read("../ballot", 0)))
                .hasMessageContaining("cannot read");
    }

    @Test
    void failsToReadFromAMemberThatIsDown() {
        follower.crash();

        assertThatThrownBy(() -> group.await(read("any", 0)))
                .hasCauseInstanceOf(IOException.class)
                .hasMessageContaining("is not responding");
    }

    @Test
    void failsReadsWhenTheMemberStops() {
        var pending = read("any", 0);

        leader.node.close();

        for (var failed : List.of(pending, read("any", 0))) {
            assertThatThrownBy(() -> failed.getNow(null))
                    .hasCauseInstanceOf(RaftException.Stopped.class);
        }
    }
}
