package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Effect.Accept;
import io.balsa.raft.core.Effect.Reject;
import io.balsa.raft.core.Rejection.TooManyReads;
import io.balsa.raft.core.Rejection.TooManyUncommitted;
import io.balsa.raft.core.Rejection.TooManyUncommittedBytes;

import org.junit.jupiter.api.Test;

/// Checks that a leader accepts only as much as may wait for a quorum, and says which limit was
/// reached.
class BackPressureTest {
    private static final long BYTES_MAX = Limits.DEFAULT.uncommittedBytesMax();
    private static final long ENTRIES_MAX = Limits.DEFAULT.uncommittedEntriesMax();
    private static final int READS_MAX = LeaderReads.WAITING_MAX;

    /// It has committed both of its entries.
    private final LoneMember leader = ExampleGroups.leader();

    @Test
    void rejectsTheFirstByteBeyondTheLimit() {
        propose(1, 1, BYTES_MAX - 10);
        propose(2, 1, 11);
        propose(3, 1, 10);

        assertThat(accepted()).containsExactly(1L, 3L);
        assertThat(rejected())
                .containsExactly(new Reject(2, new TooManyUncommittedBytes(BYTES_MAX)));
    }

    @Test
    void rejectsWhatIsAsLargeAsTheLimitWhenASingleByteWaits() {
        propose(1, 1, 1);
        propose(2, 1, BYTES_MAX);

        assertThat(accepted()).containsExactly(1L);
    }

    @Test
    void acceptsProposalsAgainOnceAQuorumHoldsTheEntries() {
        propose(1, 1, BYTES_MAX);

        ExampleGroups.respond(leader, TWO, 3);
        propose(2, 1, BYTES_MAX);
        propose(3, 1, 1);

        assertThat(accepted()).containsExactly(1L, 2L);
        assertThat(rejected())
                .containsExactly(new Reject(3, new TooManyUncommittedBytes(BYTES_MAX)));
    }

    /// The leader keeps unwritten entries in memory, even if others have them.
    @Test
    void countsAProposalUntilItsOwnDiskHoldsIt() {
        leader.holdDisk();
        propose(1, 1, BYTES_MAX);
        ExampleGroups.respond(leader, TWO, 3);
        ExampleGroups.respond(leader, LoneMember.THREE, 3);

        propose(2, 1, 1);
        leader.finishWrites();
        propose(3, 1, 1);

        assertThat(accepted()).containsExactly(1L, 3L);
        assertThat(rejected())
                .containsExactly(new Reject(2, new TooManyUncommittedBytes(BYTES_MAX)));
    }

    @Test
    void countsAProposalUntilAQuorumHoldsAllOfIt() {
        propose(1, 2, BYTES_MAX);

        ExampleGroups.respond(leader, TWO, 3);
        propose(2, 1, 1);
        ExampleGroups.respond(leader, TWO, 4);
        propose(3, 1, 1);

        assertThat(accepted()).containsExactly(1L, 3L);
        assertThat(rejected())
                .containsExactly(new Reject(2, new TooManyUncommittedBytes(BYTES_MAX)));
    }

    /// Otherwise it could never be accepted.
    @Test
    void acceptsAnOversizedProposalWhenNothingElseWaits() {
        propose(1, 1, 2 * BYTES_MAX);
        propose(2, 1, 1);
        ExampleGroups.respond(leader, TWO, 3);
        propose(3, 1, 2 * BYTES_MAX);

        assertThat(accepted()).containsExactly(1L, 3L);
        assertThat(rejected())
                .containsExactly(new Reject(2, new TooManyUncommittedBytes(BYTES_MAX)));
    }

    @Test
    void rejectsTheFirstEntryBeyondTheLimit() {
        propose(1, (int) ENTRIES_MAX - 1, 0);
        propose(2, 2, 0);
        propose(3, 1, 0);
        ExampleGroups.respond(leader, TWO, 3);
        propose(4, 2, 0);
        propose(5, 1, 0);

        assertThat(accepted()).containsExactly(1L, 3L, 5L);
        assertThat(rejected())
                .containsExactly(
                        new Reject(2, new TooManyUncommitted(ENTRIES_MAX)),
                        new Reject(4, new TooManyUncommitted(ENTRIES_MAX)));
    }

    @Test
    void rejectsTheFirstReadBeyondTheLimit() {
        for (var read = 1; read < READS_MAX; read++) {
            leader.raft().step(leader.now(), read(read));
        }
        leader.step(new Event.TimePassed());

        leader.raft().step(leader.now(), read(READS_MAX));
        leader.step(read(READS_MAX + 1));

        assertThat(leader.done(Effect.RejectRead.class))
                .containsExactly(new Effect.RejectRead(READS_MAX + 1, new TooManyReads(READS_MAX)));
    }

    /// The follower retries the request.
    @Test
    void dropsAFollowersReadBeyondTheLimit() {
        for (var read = 1; read <= READS_MAX; read++) {
            leader.raft().step(leader.now(), read(read));
        }

        leader.receive(TWO, new Message.RequestReadIndex(2, 7, false, false));

        assertThat(leader.done(Effect.RejectRead.class)).isEmpty();
        ExampleGroups.respond(leader, TWO, 2);
        assertThat(leader.done(Effect.ReadAt.class)).hasSize(READS_MAX);
        assertThat(leader.sentTo(TWO)).noneMatch(Message.ReadIndex.class::isInstance);
    }

    @Test
    void fillsAMessageToTheLastByteAndNoFurther() {
        var half = Limits.DEFAULT.messageBytesMax() / 2;
        for (var proposal = 1; proposal <= 3; proposal++) {
            leader.raft().step(leader.now(), new Event.Proposed(proposal, 1, half, 0));
        }
        leader.forget();

        propose(4, 1, half + 1);

        assertThat(leader.sentTo(TWO))
                .filteredOn(Message.AppendEntries.class::isInstance)
                .extracting(message -> ((Message.AppendEntries) message).entries().lastIndex())
                .containsExactly(4L, 5L, 6L);
    }

    private static Event read(long read) {
        return new Event.ReadRequested(read, false);
    }

    private void propose(long proposal, int count, long bytes) {
        leader.step(new Event.Proposed(proposal, count, bytes, 0));
    }

    private Iterable<Long> accepted() {
        return leader.done(Accept.class).stream().map(Accept::proposal).toList();
    }

    private Iterable<Reject> rejected() {
        return leader.done(Reject.class);
    }
}
