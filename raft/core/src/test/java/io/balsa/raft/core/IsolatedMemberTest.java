package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.CommitNotice;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.Isolate;
import io.balsa.raft.core.Message.Isolated;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.Proven;
import io.balsa.raft.core.Message.Readmit;
import io.balsa.raft.core.Message.Removed;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.RequestVote;
import io.balsa.raft.core.Message.Vote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

/// Checks what an isolated member does, how it treats late messages, and what ends its isolation.
class IsolatedMemberTest {
    private final LoneMember member = new LoneMember(new Ballot(2, null), 1);

    private void isolate() {
        member.receive(TWO, new Isolate(2));
        member.forget();
    }

    @Test
    void isNotIsolatedByALeaderOfAnEarlierTerm() {
        member.receive(TWO, new Isolate(1));

        member.receive(TWO, new Heartbeat(2, 0, 7));

        assertThat(member.sentTo(TWO)).containsExactly(new HeartbeatResponse(2, 0, 7));
    }

    /// A leader may have proven the member just before it found the lost entries.
    @Test
    void isNotProvenWhileItIsIsolated() {
        member.receive(TWO, new Isolate(2));
        member.receive(TWO, new Readmit(2));
        member.receive(TWO, new Heartbeat(2, 0, 5));
        var unprovenId = member.sent(TWO, HeartbeatResponse.class).unprovenId();
        assertThat(unprovenId).isNotEqualTo(Message.NO_UNPROVEN_ID);

        member.receive(TWO, new Isolate(2));
        member.receive(TWO, new Proven(2, unprovenId));
        member.pass(TIMING.electionMinNanos());
        member.receive(THREE, new RequestVote(3, new EntryId(2, 9), false));

        assertThat(member.sent(THREE, Vote.class).unproven()).isTrue();
    }

    /// Only the leader that readmitted it could undo that, so a change of leader would leave a
    /// healthy member isolated.
    @Test
    void isNotIsolatedByALateMessageOnceItIsReadmittedAndProven() {
        member.receive(TWO, new Proven(2, unprovenIdAfterIsolation(5)));
        member.forget();

        member.receive(TWO, new Isolate(2));
        member.receive(THREE, new Heartbeat(3, 0, 7));

        assertThat(member.sentTo(THREE)).containsExactly(new HeartbeatResponse(3, 0, 7));
    }

    /// The proof has overtaken both the isolation and the readmission.
    @Test
    void isNotIsolatedByALateMessageOfTheLeaderThatHasProvenIt() {
        var empty = new LoneMember(Ballot.NONE, 1);
        empty.receive(TWO, new Heartbeat(2, 0, 5));
        empty.receive(TWO, new Proven(2, empty.sent(TWO, HeartbeatResponse.class).unprovenId()));

        empty.receive(TWO, new Isolate(2));

        assertThat(empty.raft().logTrust()).isEqualTo(LogTrust.PROVEN);
    }

    @Test
    void isIsolatedByALaterLeaderAlthoughItWasReadmittedAndProven() {
        member.receive(TWO, new Proven(2, unprovenIdAfterIsolation(5)));
        member.receive(THREE, new Heartbeat(3, 0, 7));
        member.forget();

        member.receive(THREE, new Isolate(3));

        assertThat(member.raft().leader()).isNull();
    }

    @Test
    void keepsItsLeaderAfterALateIsolation() {
        member.receive(TWO, new Proven(2, unprovenIdAfterIsolation(5)));

        member.receive(TWO, new Isolate(2));

        assertThat(member.raft().leader()).isEqualTo(TWO);
    }

    /// The other member draws the same random numbers.
    @Test
    void isNotProvenWhileItIsIsolatedEvenUnderItsNewId() {
        var other = new LoneMember(new Ballot(2, null), 1);
        other.receive(TWO, new Isolate(2));

        other.receive(TWO, new Proven(2, unprovenIdAfterIsolation(5)));
        other.receive(TWO, new Readmit(2));
        other.receive(TWO, new Heartbeat(2, 0, 5));

        assertThat(other.sent(TWO, HeartbeatResponse.class).unprovenId())
                .isNotEqualTo(Message.NO_UNPROVEN_ID);
    }

    /// It was meant for an earlier process, which has lost its disk again.
    @Test
    void isIsolatedAfterALateReadmission() {
        member.receive(TWO, new Readmit(2));
        member.receive(TWO, new Heartbeat(2, 0, 7));

        member.receive(TWO, new Isolate(2));

        assertThat(member.raft().leader()).isNull();
    }

    /// The leader's message may arrive late, when it has already sent its proof. The leader must
    /// notice that it has to prove the member again.
    @Test
    void isUnprovenUnderAnotherIdAfterAnotherIsolation() {
        assertThat(unprovenIdAfterIsolation(5)).isNotEqualTo(unprovenIdAfterIsolation(6));
    }

    private long unprovenIdAfterIsolation(long stamp) {
        isolate();
        member.receive(TWO, new Readmit(2));
        member.receive(TWO, new Heartbeat(2, 0, stamp));
        var unprovenId = member.sent(TWO, HeartbeatResponse.class).unprovenId();
        assertThat(unprovenId).isNotEqualTo(Message.NO_UNPROVEN_ID);
        return unprovenId;
    }

    @Test
    void respondsToItsLeaderAgainOnceAnOperatorHasVouchedForIt() {
        member.receive(TWO, new Isolate(2));

        member.step(new Event.VouchedFor(9));
        member.receive(TWO, new Heartbeat(2, 0, 7));

        assertThat(member.done(Effect.RevertNoted.class))
                .containsExactly(new Effect.RevertNoted(9));
        assertThat(member.sentTo(TWO)).containsExactly(new HeartbeatResponse(2, 0, 7));
    }

    /// The write that marks it as unproven may be the last one before a crash.
    @Test
    void reportsThatItIsVouchedForOnlyOnceNoCrashCanUndoIt() {
        member.holdDisk();
        member.receive(TWO, new Isolate(2));

        member.step(new Event.VouchedFor(9));

        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.UNPROVEN);
        member.finishWrites();
        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.PROVEN);
    }

    @Test
    void waitsBeforeCheckingAgainWhenNotifiedOfItsRemoval() {
        member.campaign();

        member.receive(TWO, new Removed(2, 4));

        assertThat(member.raft().deadline()).isGreaterThan(member.now());
    }

    @Test
    void hasNoLeaderWhileIsolated() {
        member.receive(TWO, new Isolate(2));

        member.receive(TWO, new CommitNotice(2, 1));

        assertThat(member.raft().leader()).isNull();
        assertThat(member.raft().commitIndex()).isZero();
    }

    @Test
    void doesNotCountALateVoteAsAPreVote() {
        member.step(new Event.ElectionRequested(false));
        member.campaign();
        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());

        member.receive(TWO, new Vote(3, true, false, EntryId.NONE));
        member.receive(THREE, new Vote(3, true, false, EntryId.NONE));

        assertThat(member.raft().role()).isEqualTo(new Role.PreCandidate());
    }

    @Test
    void reportsItsIsolationToALeader() {
        isolate();

        member.receive(THREE, new Heartbeat(3, 0, 7));
        member.receive(THREE, new AppendEntries(3, slice(new EntryId(1, 1), 3), 0, 8));

        var response = new Isolated(3, new EntryId(1, 1));
        assertThat(member.sentTo(THREE)).containsExactly(response, response);
        assertThat(member.raft().lastEntry()).isEqualTo(new EntryId(1, 1));
    }

    @Test
    void doesNotCampaignWhileItIsIsolatedAndSaysWithItsVoteThatItIsUnproven() {
        isolate();
        var complete = new EntryId(2, 9);

        member.pass(10 * TIMING.electionMaxNanos());
        member.step(new Event.ElectionRequested(false));
        member.receive(THREE, new RequestPreVote(3, complete));
        member.receive(THREE, new RequestVote(3, complete, false));

        assertThat(member.sentTo(TWO)).isEmpty();
        assertThat(member.sentTo(THREE))
                .containsExactly(
                        new PreVote(3, true, true, new EntryId(1, 1)),
                        new Vote(3, true, true, new EntryId(1, 1)));
    }

    @Test
    void discardsASnapshotWhileItIsIsolated() {
        isolate();
        var snapshot =
                new SnapshotMetadata(
                        new EntryId(2, 2),
                        new MembershipEntry(new EntryId(1, 1), member.raft().membership()));

        member.step(new Event.SnapshotReceived(TWO, 2, snapshot));

        assertThat(member.done(Effect.DiscardSnapshot.class)).hasSize(1);
        assertThat(member.sentTo(TWO)).isEmpty();
    }

    @Test
    void isAnOrdinaryMemberOnceReadmitted() {
        isolate();

        member.receive(TWO, new Readmit(1)); // Of an earlier term: late.
        member.receive(TWO, new Heartbeat(2, 0, 5));
        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.ISOLATED);
        assertThat(member.sent(TWO, Isolated.class).term()).isEqualTo(2);

        member.receive(TWO, new Readmit(2));
        member.receive(TWO, new Heartbeat(2, 0, 6));
        var response = member.sent(TWO, HeartbeatResponse.class);
        assertThat(response.unprovenId()).isNotEqualTo(Message.NO_UNPROVEN_ID);

        member.receive(TWO, new Proven(2, response.unprovenId()));
        member.receive(TWO, new Heartbeat(2, 0, 7));
        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.PROVEN);
        assertThat(member.sentTo(TWO)).containsExactly(new HeartbeatResponse(2, 0, 7));
    }

    /// When no leader can be elected any more, the operator must decide.
    @Test
    void countsAgainWhenAnOperatorSaysSoToTheMemberItself() {
        isolate();

        member.step(new Event.VouchedFor(9));
        member.pass(TIMING.electionMinNanos());
        member.receive(THREE, new RequestVote(3, new EntryId(2, 9), false));

        assertThat(member.sent(THREE, Vote.class))
                .isEqualTo(new Vote(3, true, false, new EntryId(1, 1)));
    }

    /// The leader that isolated the member may no longer exist, and the member may have been
    /// removed since.
    @Test
    void sendsPreVotesWhileIsolatedButNeverStartsAnElection() {
        isolate();

        member.campaign();

        assertThat(member.sent(TWO, RequestPreVote.class).term()).isEqualTo(3);
        member.forget();
        member.receive(TWO, new PreVote(3, true, false, EntryId.NONE));
        member.receive(THREE, new PreVote(3, true, false, EntryId.NONE));
        assertThat(member.sentTo(TWO)).isEmpty();
        member.receive(TWO, new Removed(3, 9));
        assertThat(member.raft().membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
    }
}
