package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Checks that a member that needs purged entries gets a snapshot instead, whatever interrupts the
/// transfer.
@Order(1) // Slow classes start first.
class SnapshotTransferTest {
    private static final int WORDS = 3_000;

    /// Makes snapshots of more than 300 KB, which consist of several of the blocks that a receiver
    /// keeps across a restart.
    private static final int LETTERS = 100;

    /// About eighty chunks, in one or two seconds.
    private static final SnapshotOptions SLOWLY =
            SnapshotOptions.of(SnapshotPolicy.MANUAL)
                    .withTransfer(
                            new SnapshotTransferLimits(
                                    4 << 10, 16 << 10, 200_000, 300_000_000, 3, 2));

    /// Retries quickly, with the default number of attempts.
    private static final SnapshotOptions LONG_TIMEOUTS =
            SnapshotOptions.of(SnapshotPolicy.MANUAL)
                    .withTransfer(
                            SnapshotTransferLimits.DEFAULT
                                    .withChunkBytes(4 << 10)
                                    .withWindowBytes(16 << 10)
                                    .withChunkTimeout(Duration.ofMillis(200)));

    /// The point at which a transfer is stopped: two blocks and a part of the third have arrived.
    private static final int STOP = 150_000;

    @TempDir private Path directory;

    /// Members 1 and 2 have words that member 3 does not have, and have purged them. Member 1
    /// leads.
    private static void leaveMemberThreeBehind(DurableGroup group) throws Exception {
        leaveBehind(group, List.of(1L, 2L), List.of(3L));
    }

    private static void leaveBehind(DurableGroup group, List<Long> staying, List<Long> going)
            throws Exception {
        group.startAll();
        group.node(1).await().recovered(LocalGroup.LONG).join();
        group.awaitBegun();
        group.propose(1, 1);
        for (var member : going) {
            group.words(member, 3);
            group.stop(member);
        }
        group.proposeLong(1, WORDS, LETTERS);
        for (var member : staying) {
            group.node(member).await().applied(appliedBy(group, 1), LocalGroup.LONG).join();
            group.node(member).trigger().snapshot().join();
            group.node(member).await().purged(WORDS, LocalGroup.LONG).join();
        }
    }

    private static long appliedBy(DurableGroup group, long member) {
        return group.node(member).state().log().appliedIndex();
    }

    private static Node<Integer> leader(DurableGroup group, long... members) {
        for (var member : members) {
            group.node(member).await().leader(LocalGroup.LONG).join();
        }
        for (var member : members) {
            if (group.node(member).state().role() instanceof Role.Leader) {
                return group.node(member);
            }
        }
        return leader(group, members);
    }

    /// Waits until the leader knows that more than `bytes` have arrived, while more are still to
    /// come.
    private static void awaitTransfer(Node<Integer> leader, long bytes) {
        leader.await()
                .until(
                        "some of the snapshot to arrive",
                        state ->
                                state.followers().values().stream()
                                        .map(FollowerStatus::snapshot)
                                        .anyMatch(transfer -> isInProgress(transfer, bytes)),
                        LocalGroup.LONG)
                .join();
    }

    private static boolean isInProgress(@Nullable SnapshotTransfer transfer, long bytes) {
        return transfer != null
                && transfer.arrivedBytes() > bytes
                && transfer.arrivedBytes() < transfer.bytes();
    }

    @Test
    void sendsTheSnapshotToAMemberThatLagsBehind() throws Exception {
        try (var group = new DurableGroup(directory, 3)) {
            leaveMemberThreeBehind(group);

            group.start(3);
            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 1);
            assertThat(group.machine(3).restoredWords()).isEqualTo(WORDS + 1);

            group.propose(1, 5);
            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 6);
        }
    }

    @Test
    void sendsTheSnapshotToTwoMembersThatLagBehind() throws Exception {
        try (var group = new DurableGroup(directory, 5).with(SLOWLY)) {
            leaveBehind(group, List.of(1L, 2L, 3L), List.of(4L, 5L));

            group.start(4);
            group.start(5);

            for (var member : List.of(4L, 5L)) {
                assertThat(group.words(member, appliedBy(group, 1))).hasSize(WORDS + 1);
                assertThat(group.machine(member).restoredWords()).isEqualTo(WORDS + 1);
            }
        }
    }

    /// This must also work if the snapshot arrived before the member knew the leader's term.
    @Test
    void continuesFromAReceivedSnapshotAfterARestart() throws Exception {
        try (var group = new DurableGroup(directory, 3)) {
            leaveMemberThreeBehind(group);
            group.start(3);
            group.words(3, appliedBy(group, 1));
            group.stop(3);

            group.start(3);

            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 1);
        }
    }

    @Test
    void proposalsContinueWhileASnapshotIsSent() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(SLOWLY)) {
            leaveMemberThreeBehind(group);
            group.start(3);
            awaitTransfer(group.node(1), 2_000);
            group.propose(1, 100);

            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 101);
        }
    }

    @Test
    void theLeaderShowsTheProgressOfASnapshot() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(SLOWLY)) {
            leaveMemberThreeBehind(group);
            group.start(3);
            var steps = new CopyOnWriteArrayList<RaftState>();
            group.node(1).watch(steps::add);
            group.node(1).membership().awaitCaughtUp(MemberId.of(3), 0, LocalGroup.LONG).join();

            assertThat(
                            steps.stream()
                                    .map(state ->
                                            requireNonNull(state.followers().get(MemberId.of(3)))
                                                    .snapshot())
                                    .filter(at -> isInProgress(at, 1)))
                    .extracting(SnapshotTransfer::arrivedBytes)
                    .isNotEmpty()
                    .isSorted();
        }
    }

    @Test
    void continuesAlthoughTheReceiverRestartsMeanwhile() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(LONG_TIMEOUTS)) {
            stopOnTheWayToMemberThree(group);

            group.stop(3);
            var rest = letGoOn(group);
            group.start(3);

            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 1);
            assertIsTheRest(rest);
        }
    }

    @Test
    void continuesAlthoughTheSenderRestartsMeanwhile() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(LONG_TIMEOUTS)) {
            stopOnTheWayToMemberThree(group);

            group.stop(1);
            var rest = letGoOn(group);
            group.start(1);

            leader(group, 1, 2, 3);
            assertThat(group.words(3, WORDS + 3)).hasSize(WORDS + 1);
            assertIsTheRest(rest);
        }
    }

    @Test
    void continuesAlthoughTheConnectionIsLostMeanwhile() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(LONG_TIMEOUTS)) {
            stopOnTheWayToMemberThree(group);

            group.network().cut(MemberId.of(3));
            group.propose(1, 10);
            var rest = letGoOn(group);
            group.network().reconnect(MemberId.of(3));

            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 11);
            assertIsTheRest(rest);
        }
    }

    /// The transfer continues with the old snapshot, because the entries after it are still in the
    /// log.
    @Test
    void continuesAlthoughTheLeaderHasANewerSnapshotMeanwhile() throws Exception {
        try (var group = new DurableGroup(directory, 3).with(LONG_TIMEOUTS)) {
            stopOnTheWayToMemberThree(group);

            group.network().cut(MemberId.of(3));
            group.propose(1, 10);
            var newer = group.node(1).trigger().snapshot().join();
            group.node(1).await().snapshot(newer.index(), LocalGroup.LONG).join();
            awaitProbes(group, 8);
            var rest = letGoOn(group);
            group.network().reconnect(MemberId.of(3));

            assertThat(group.words(3, appliedBy(group, 1))).hasSize(WORDS + 11);
            assertThat(group.machine(3).restoredWords()).isEqualTo(WORDS + 1);
            assertIsTheRest(rest);
        }
    }

    /// Member 3 has a part of the snapshot. All further chunks are lost until the test lets them
    /// pass.
    private static void stopOnTheWayToMemberThree(DurableGroup group) throws Exception {
        leaveMemberThreeBehind(group);
        group.network().lose(message -> message instanceof Block block && reaches(block, STOP));
        group.start(3);
        awaitTransfer(group.node(1), STOP - (4 << 10));
    }

    private static boolean reaches(Block block, long position) {
        return block.request().position() + block.bytes() > position;
    }

    /// Lets chunks pass again, and returns all snapshot messages from now on.
    private static BlockingQueue<PeerMessage> letGoOn(DurableGroup group) {
        var said = hearOfSnapshots(group);
        group.network().lose(_ -> false);
        return said;
    }

    private static BlockingQueue<PeerMessage> hearOfSnapshots(DurableGroup group) {
        var said = new LinkedBlockingQueue<PeerMessage>();
        group.network()
                .listen(message -> {
                    if (message instanceof PeerMessage.Transfer) {
                        said.add(message);
                    }
                });
        return said;
    }

    /// Waits until this many messages of the transfer were sent.
    private static void awaitProbes(DurableGroup group, int count) throws Exception {
        var said = hearOfSnapshots(group);
        for (var attempt = 0; attempt < count; attempt++) {
            assertThat(said.poll(LocalGroup.LONG.toSeconds(), TimeUnit.SECONDS)).isNotNull();
        }
    }

    /// The receiver keeps at least whole blocks, and the leader sends nothing of them again.
    private static void assertIsTheRest(Collection<PeerMessage> said) {
        assertThat(said)
                .filteredOn(Block.class::isInstance)
                .extracting(block -> ((Block) block).request().position())
                .allMatch(position -> position >= 100_000)
                .anyMatch(position -> position <= STOP);
    }
}
