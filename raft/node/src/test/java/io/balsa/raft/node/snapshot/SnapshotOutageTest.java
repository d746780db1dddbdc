package io.balsa.raft.node.snapshot;

import static io.balsa.raft.node.snapshot.LoneSender.BYTES;
import static io.balsa.raft.node.snapshot.LoneSender.LIMITS;
import static io.balsa.raft.node.snapshot.LoneSender.SECOND;
import static io.balsa.raft.node.snapshot.LoneSender.TERM;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;

import org.junit.jupiter.api.Test;

/// Checks each message of a snapshot transfer to a member that is unresponsive for some time.
class SnapshotOutageTest {
    private static final EntryId LATER = new EntryId(2, 19);
    private static final MemberId TWO = MemberId.of(2);
    private static final MemberId THREE = MemberId.of(3);

    /// Two members need the snapshot, and get it one after the other. Member 2 is the first, and
    /// has received 4,000 bytes.
    private static LoneSender begunInTurn() {
        var sender = new LoneSender(LIMITS.withTransfersMax(1));
        sender.begin(TWO);
        sender.begin(THREE);
        sender.run();
        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);
        return sender;
    }

    private static void passInSilence(LoneSender sender, int seconds) {
        for (var second = 0; second < seconds; second++) {
            sender.pass(SECOND);
        }
    }

    @Test
    void continuesWithTheSameSnapshotAlthoughThereIsANewerOneByThen() {
        var sender =
                new LoneSender(
                        LIMITS.withAttemptsMax(SnapshotTransferLimits.DEFAULT.attemptsMax()));
        var id = sender.latest();
        sender.begin(TWO);
        sender.run();
        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);
        sender.takeSnapshot(LATER);

        passInSilence(sender, 60);
        assertThat(sender.reports()).isEmpty();
        sender.begin(TWO);
        sender.acknowledge(TWO, new SnapshotAck(TERM, id, 4_000, Outcome.RECEIVED, 0));

        assertThat(sender.positions(TWO)).containsExactly(4_000L, 5_000L, 6_000L);
        assertThat(sender.sentTo(TWO)).allMatch(chunk -> chunk.id().equals(id));
    }

    @Test
    void restartsWithTheLatestOnceItHasGivenUp() {
        var sender = new LoneSender(LIMITS);
        sender.begin(TWO);
        sender.run();
        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);
        sender.takeSnapshot(LATER);
        passInSilence(sender, LIMITS.attemptsMax());
        assertThat(sender.reports()).containsExactly(new Event.SnapshotFailed(TWO));

        sender.begin(TWO);
        sender.run();

        assertThat(sender.progress())
                .containsEntry(TWO, new SnapshotTransfer(0, sender.latest(), 0));
    }

    /// The entries after the old snapshot are gone, so its receiver would need the latest one next
    /// anyway.
    @Test
    void restartsWithTheLatestWhenTheLogDoesNotReachBackToItsSnapshot() {
        var sender = new LoneSender(LIMITS);
        sender.begin(TWO);
        sender.run();
        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);
        var old = sender.latest();
        sender.takeSnapshot(LATER);

        sender.purge(old.last().index());
        assertThat(sender.progress()).containsEntry(TWO, new SnapshotTransfer(0, old, 4_000));
        sender.purge(old.last().index() + 1);

        assertThat(sender.progress())
                .containsEntry(TWO, new SnapshotTransfer(0, sender.latest(), 0));
        assertThat(sender.reports()).isEmpty();
    }

    @Test
    void givesTheSlotOfAnUnresponsiveMemberToAnother() {
        var sender = begunInTurn();
        assertThat(sender.progress()).containsOnlyKeys(TWO);

        passInSilence(sender, 1);

        assertThat(sender.progress()).containsOnlyKeys(TWO, THREE);
        sender.acknowledge(THREE, 7_000, Outcome.RECEIVED);
        assertThat(sender.positions(THREE)).containsExactly(7_000L, 8_000L, 9_000L);
    }

    /// It responds, so the transfer is not aborted, however long the other one takes.
    @Test
    void makesAMemberThatRespondsAgainWaitForASlot() {
        var sender = begunInTurn();
        passInSilence(sender, 1);

        for (var arrived = 0; arrived < BYTES; arrived += 1_000) {
            sender.acknowledge(THREE, arrived, Outcome.RECEIVED);
            sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);
            assertThat(sender.positions(TWO)).isEmpty();
            sender.pass(SECOND - 2);
        }
        sender.acknowledge(THREE, BYTES, Outcome.COMPLETE);
        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);

        assertThat(sender.positions(TWO)).containsExactly(4_000L, 5_000L, 6_000L);
        assertThat(sender.reports()).isEmpty();
    }
}
