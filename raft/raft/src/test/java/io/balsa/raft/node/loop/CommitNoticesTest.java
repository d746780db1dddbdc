package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/// Checks when a leader tells followers the commit index.
class CommitNoticesTest {
    private static final MemberId TWO = MemberId.of(2);
    private static final MemberId THREE = MemberId.of(3);
    private static final long HOLD_NANOS = 5_000_000;
    private static final int STREAK = 8;

    private record Sent(MemberId to, PeerMessage message) {}

    private final List<Sent> sent = new ArrayList<>();
    private long now = 1_000_000;
    private final CommitNotices notices =
            new CommitNotices(
                    new PeerTransport.Link() {
                        @Override
                        public void send(MemberId to, PeerMessage message) {
                            sent.add(new Sent(to, message));
                        }

                        @Override
                        public void close() {}
                    });

    private static PeerMessage committed(long index) {
        return PeerMessage.Protocol.withoutEntries(new Message.CommitNotice(1, index));
    }

    private static PeerMessage entries(long commit) {
        var slice = LogSlice.empty(new EntryId(1, 9));
        return PeerMessage.Protocol.withoutEntries(new Message.AppendEntries(1, slice, commit, 5));
    }

    private void endIteration() {
        notices.poll(now, false, 0);
    }

    /// Commits, each followed by entries after a pause.
    private void write(int times, long pauseNanos) {
        for (var i = 0; i < times; i++) {
            notices.send(TWO, committed(4));
            endIteration();
            now += pauseNanos;
            notices.send(TWO, entries(4));
            endIteration();
        }
        sent.clear();
    }

    @Test
    void isSentAtOnceUnlessWritesHaveFollowedEachOtherClosely() {
        write(STREAK, HOLD_NANOS);
        write(STREAK - 1, HOLD_NANOS - 1);
        notices.send(TWO, committed(5));
        notices.send(THREE, committed(5));
        endIteration();

        assertThat(sent)
                .containsExactly(new Sent(TWO, committed(5)), new Sent(THREE, committed(5)));
        assertThat(notices.deadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void isSentAtOnceAfterOneHasTimedOut() {
        write(10 * STREAK, 1);
        write(1, HOLD_NANOS);
        notices.send(TWO, committed(5));
        endIteration();

        assertThat(sent).containsExactly(new Sent(TWO, committed(5)));
    }

    @Test
    void isPiggybackedOnEntriesWithTheSameCommitIndex() {
        write(STREAK, HOLD_NANOS - 1);
        notices.send(TWO, committed(5));
        endIteration();
        notices.send(TWO, entries(5));
        endIteration();

        assertThat(sent).containsExactly(new Sent(TWO, entries(5)));
        assertThat(notices.deadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void isSentBeforeEntriesWithALowerCommitIndex() {
        notices.send(TWO, committed(5));
        notices.send(TWO, entries(4));

        assertThat(sent).containsExactly(new Sent(TWO, committed(5)), new Sent(TWO, entries(4)));
    }

    @Test
    void theLastNoticeSupersedesEarlierOnes() {
        notices.send(TWO, committed(5));
        notices.send(TWO, committed(6));
        endIteration();

        assertThat(sent).containsExactly(new Sent(TWO, committed(6)));
    }

    @Test
    void waitsForFiveMillisecondsAtMost() {
        write(STREAK, 1);
        notices.send(TWO, committed(5));
        endIteration();
        assertThat(notices.deadline()).isEqualTo(now + HOLD_NANOS);

        now += HOLD_NANOS - 1;
        notices.send(TWO, committed(6));
        endIteration();
        assertThat(sent).isEmpty();
        now++;
        endIteration();
        assertThat(sent).containsExactly(new Sent(TWO, committed(6)));
    }

    @Test
    void waitsWithoutAStreakForAsLongAsThePaceAllows() {
        var linger = 10 * HOLD_NANOS;
        notices.send(TWO, committed(5));
        notices.poll(now, false, linger);
        notices.poll(now + linger - 1, false, linger);
        assertThat(sent).isEmpty();

        notices.poll(now + linger, false, linger);
        assertThat(sent).containsExactly(new Sent(TWO, committed(5)));
    }

    @Test
    void waitsAsLongAsProposalsDoThatWillBeEntriesSoon() {
        notices.send(TWO, committed(5));
        now += HOLD_NANOS;
        notices.poll(now, true, 0);
        assertThat(sent).isEmpty();
        assertThat(notices.deadline()).isEqualTo(Long.MAX_VALUE);

        endIteration();
        assertThat(sent).containsExactly(new Sent(TWO, committed(5)));
    }

    /// That member completes its own callers' futures.
    @Test
    void isSentImmediatelyToAMemberWhoseCallersWaitForIt() {
        var accepted = new PeerMessage.ProposalAccepted(1, new EntryId(1, 5));
        notices.send(TWO, accepted);
        notices.send(TWO, committed(5));
        notices.send(THREE, committed(5));
        assertThat(sent).containsExactly(new Sent(TWO, accepted), new Sent(TWO, committed(5)));

        notices.send(TWO, committed(6));
        assertThat(sent).hasSize(2);
    }

    /// The read there waits until the member has applied that index.
    @Test
    void isSentBeforeAReadIndex() {
        var index = PeerMessage.Protocol.withoutEntries(new Message.ReadIndex(1, 7, 5));
        notices.send(TWO, committed(5));
        notices.send(TWO, index);

        assertThat(sent).containsExactly(new Sent(TWO, committed(5)), new Sent(TWO, index));
    }
}
