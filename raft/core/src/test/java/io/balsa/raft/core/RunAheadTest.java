package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Buffered;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.LongStream;

/// Checks that a follower with a slow disk gets and applies entries before it has written them.
class RunAheadTest {
    private static final long TIMEOUT = 100;

    private final LoneMember follower = new LoneMember(new Ballot(1, null), 1);

    private static AppendEntries entry(long index, long commit) {
        return new AppendEntries(1, slice(new EntryId(1, index - 1), 1), commit, 5);
    }

    private void receive(long first, long last) {
        LongStream.rangeClosed(first, last).forEach(i -> follower.receive(TWO, entry(i, i)));
    }

    @ParameterizedTest
    @CsvSource({"WRITABLE, 2", "STALLED, 2", "FULL, 1"})
    void appliesUnwrittenEntriesUnlessItsDiskIsFull(DiskState disk, long applied) {
        follower.holdDisk();
        follower.step(new Event.DiskChanged(disk));

        receive(2, 2);

        assertThat(follower.done(Effect.Commit.class)).containsExactly(new Effect.Commit(applied));
    }

    @Test
    void aSoleVoterAppliesOnlyWrittenEntries() {
        var alone = new MembershipEntry(new EntryId(1, 2), ExampleGroups.voters(SELF));
        var entries = new LogSlice(new EntryId(1, 1), List.of(alone.id()), 2, List.of(alone));
        follower.holdDisk();

        follower.receive(TWO, new AppendEntries(1, entries, 2, 5));

        assertThat(follower.done(Effect.Commit.class)).containsExactly(new Effect.Commit(1));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2"})
    void ifTurnedOffAppliesWhatIsCommittedAndWritten(long commit, long applied) {
        var config = new RaftConfig(SELF, TIMING, Limits.DEFAULT, ProtocolOptions.DEFAULT, false);
        var state = new PersistedState(new Ballot(1, null), slice(EntryId.NONE, 1, 1));
        var raft = new Raft(config, state, _ -> 10, TraceCluster.random(SELF));
        raft.start(0);

        raft.step(0, new Event.Received(TWO, entry(3, commit)));

        assertThat(raft.effects()).endsWith(new Effect.Commit(applied));
    }

    /// By default, 16 messages of the largest size fill a window.
    @Test
    void sendsAReceiptForEachHalfWindowThatItHasNotWritten() {
        receive(2, 5);
        follower.holdDisk();

        receive(6, 25);

        assertThat(follower.sentTo(TWO))
                .filteredOn(Buffered.class::isInstance)
                .containsExactly(new Buffered(1, 13, 5), new Buffered(1, 21, 5));
    }

    @Test
    void aLeaderIgnoresImpossibleReceipts() {
        var leader = ExampleGroups.leader();

        leader.receive(ExampleGroups.FOUR, new Buffered(2, 2, leader.now()));
        leader.receive(TWO, new Buffered(2, 3, leader.now()));
        leader.propose(1);

        assertThat(leader.sent(TWO, AppendEntries.class).entries().firstIndex()).isEqualTo(3);
    }

    /// The entries up to 6 were sent, and those up to `buffered` have arrived, at time 0.
    private static Progress progress(long buffered) {
        var progress = new Progress(2, 0);
        progress.onMatched(1, 0);
        progress.onSent(6, 10, 0);
        progress.onBuffered(buffered, 0);
        return progress;
    }

    @ParameterizedTest
    @CsvSource({"3, 2, true", "3, 3, true", "3, 4, false", "6, 5, true", "6, 6, false"})
    void aRepeatedReceiptIsProgressOnlyIfNothingIsMissing(long first, long next, boolean isStuck) {
        var progress = progress(first);

        progress.onBuffered(next, TIMEOUT);

        assertThat(progress.isStuck(TIMEOUT, TIMEOUT)).isEqualTo(isStuck);
    }

    @Test
    void aReceiptDoesNotReplaceASnapshot() {
        var progress = progress(3);
        progress.awaitSnapshot();
        progress.onSnapshotRequested(0);

        progress.onBuffered(6, TIMEOUT);

        assertThat(progress.isStuck(TIMEOUT, TIMEOUT)).isTrue();
    }

    @Test
    void aProbeCannotBeLostBeforeItIsSent() {
        var progress = progress(6);

        progress.probe();

        assertThat(progress.isStuck(TIMEOUT, TIMEOUT)).isFalse();
    }

    @Test
    void aReadmittedFollowerHasNothingBuffered() {
        var progress = progress(6);

        progress.readmit(1);
        progress.onMatched(0, 0);

        assertThat(progress.next()).isOne();
    }
}
