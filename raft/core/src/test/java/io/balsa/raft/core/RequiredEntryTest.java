package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.Proven;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.RequestVote;
import io.balsa.raft.core.Message.Vote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

/// See [Event.EntryRequired] and [Event.CommitRecalled].
class RequiredEntryTest {
    private static final EntryId OWN = new EntryId(1, 1);
    private static final EntryId REQUIRED = new EntryId(2, 3);

    private final LoneMember member = new LoneMember(new Ballot(2, null), 1);

    @Test
    void votesOnlyForACandidateThatHasTheEntry() {
        member.step(new Event.EntryRequired(REQUIRED));

        assertSupports(new EntryId(2, 2), false);
        assertSupports(new EntryId(1, 9), false);
        assertSupports(REQUIRED, true);
    }

    @Test
    void campaignsOnlyOnceItHasTheEntry() {
        member.step(new Event.EntryRequired(REQUIRED));
        assertThat(campaigns()).isFalse();

        member.receive(TWO, new AppendEntries(2, slice(OWN, 2), 1, 1));
        assertThat(campaigns()).as("a leader's contact is not enough").isFalse();

        member.receive(TWO, new AppendEntries(2, slice(OWN, 2, 2), 1, 2));
        assertThat(campaigns()).isTrue();
    }

    @Test
    void anUnknownEntryRulesOutEveryCandidateUntilALeaderMakesContact() {
        member.step(new Event.EntryRequired(Ballot.UNKNOWN));
        assertThat(campaigns()).isFalse();
        assertSupports(new EntryId(2, 1_000), false);

        member.receive(TWO, new Heartbeat(member.raft().term(), 0, 1));

        assertThat(campaigns()).isTrue();
        assertSupports(OWN, true);
    }

    @Test
    void anUnknownEntryEndsWhenTheLeaderThatItAlreadyFollowsProvesIt() {
        var empty = new LoneMember(Ballot.NONE, 1);
        empty.receive(TWO, new AppendEntries(2, slice(OWN, 2, 2), 3, 1));
        empty.step(new Event.EntryRequired(Ballot.UNKNOWN));

        empty.receive(TWO, new Proven(2, empty.sent(TWO, Appended.class).unprovenId()));
        empty.receive(THREE, new RequestVote(3, REQUIRED, true));

        assertThat(empty.sent(THREE, Vote.class).granted()).isTrue();
    }

    @Test
    void aLaterEventReplacesAnUnknownEntry() {
        member.step(new Event.EntryRequired(Ballot.UNKNOWN));

        member.step(new Event.EntryRequired(OWN));

        assertSupports(OWN, true);
        assertThat(campaigns()).isTrue();
    }

    @Test
    void aRecalledEntryIsCommittedOnceThereIsALeaderIfTheLogHasIt() {
        member.step(new Event.CommitRecalled(new EntryId(2, 1)));
        member.receive(TWO, new Heartbeat(2, 0, 1));
        assertThat(member.raft().commitIndex()).isZero();

        member.step(new Event.CommitRecalled(OWN));
        assertThat(member.raft().commitIndex()).isZero();
        member.receive(TWO, new Heartbeat(2, 0, 2));
        assertThat(member.raft().commitIndex()).isEqualTo(OWN.index());
    }

    private void assertSupports(EntryId lastEntry, boolean isGranted) {
        var term = member.raft().term() + 1;
        member.receive(THREE, new RequestPreVote(term, lastEntry));
        assertThat(member.sent(THREE, PreVote.class).granted()).isEqualTo(isGranted);
        member.receive(THREE, new RequestVote(term, lastEntry, false));
        assertThat(member.sent(THREE, Vote.class).granted()).isEqualTo(isGranted);
    }

    /// Whether it starts an election after its timeout, if a majority lets it.
    private boolean campaigns() {
        member.campaign();
        member.receive(THREE, new PreVote(member.raft().term() + 1, true, false, OWN));
        return member.sentTo(THREE).stream().anyMatch(RequestVote.class::isInstance);
    }
}
