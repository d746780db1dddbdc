package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.check.Check;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final MemberId TWO = MemberId.of(2);

    private final CoreState state =
            new CoreState(
                    new RaftConfig(
                            MemberId.of(1),
                            LoneMember.TIMING,
                            Limits.DEFAULT,
                            ProtocolOptions.DEFAULT),
                    PersistedState.NONE,
                    _ -> 10,
                    TraceCluster.random(MemberId.of(1)));

    /// Messages that waited are sent without their entries, which are no longer in memory.
    @Test
    void letsNoEntriesWaitForTheDisk() {
        state.vote(1, null);
        state.outbox().send(TWO, append(1));

        assertThatThrownBy(() -> state.outbox().drain(state))
                .isInstanceOf(Check.BrokenInvariant.class)
                .hasMessageContaining("carries no entries");
    }

    @Test
    void letsAProbeWaitForTheDisk() {
        state.vote(1, null);
        state.outbox().send(TWO, append());

        assertThat(state.outbox().drain(state))
                .singleElement()
                .isInstanceOfSatisfying(
                        Effect.Persist.class, persist -> assertThat(persist.then()).hasSize(1));
    }

    /// An older message may acknowledge less than the disk has by now.
    @Test
    void acknowledgesTheHighestIndexOfABatch() {
        state.outbox().send(TWO, new Message.Appended(1, 7, 30, 0));
        state.outbox().send(TWO, new Message.Appended(1, 5, 20, 0));

        assertAcknowledges(new Message.Appended(1, 7, 30, 0));
    }

    /// Entries of an earlier term may have been dropped since, and a restarted leader begins its
    /// stamps again.
    @Test
    void acknowledgesNothingOfAnEarlierTerm() {
        state.outbox().send(TWO, new Message.Appended(1, 7, 30, 0));
        state.outbox().send(TWO, new Message.HeartbeatResponse(1, 1, 30));
        state.vote(2, null);
        state.outbox().send(TWO, new Message.Appended(2, 5, 20, 0));

        assertAcknowledges(new Message.Appended(2, 5, 20, 0));
    }

    @Test
    void stillNotifiesAStaleLeaderWhenAnotherTermBegins() {
        var over = new Message.HeartbeatResponse(1, 0, Message.NO_STAMP);
        state.outbox().send(TWO, over);

        state.vote(2, null);

        assertThat(state.outbox().drain(state))
                .satisfiesExactly(
                        ballot -> assertThat(((Effect.Persist) ballot).then()).isEmpty(),
                        notice -> assertThat(notice).isEqualTo(new Effect.Send(TWO, over)));
    }

    @Test
    void sendsWhatAcknowledgesNoEntryBeforeTheBallotIsDurable() {
        var request = new Message.RequestReadIndex(1, 7, false, true);
        var acknowledgement = new Message.HeartbeatResponse(1, 1, 30);
        state.vote(1, null);

        state.outbox().send(TWO, acknowledgement);
        state.outbox().send(TWO, request);

        assertThat(state.outbox().drain(state))
                .filteredOn(Effect.Send.class::isInstance)
                .containsExactly(new Effect.Send(TWO, request));
    }

    private void assertAcknowledges(Message expected) {
        assertThat(state.outbox().drain(state))
                .singleElement()
                .isInstanceOfSatisfying(
                        Effect.Persist.class,
                        persist ->
                                assertThat(persist.then())
                                        .containsExactly(new Effect.Send(TWO, expected)));
    }

    private static Message append(long... terms) {
        return new Message.AppendEntries(1, LoneMember.slice(EntryId.NONE, terms), 0, 3);
    }
}
