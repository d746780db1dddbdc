package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Conflict;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.PreVote;
import io.balsa.raft.core.Message.Proven;
import io.balsa.raft.core.Message.RequestVote;
import io.balsa.raft.core.Message.Vote;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Checks that a member with an empty log counts for no majority until it is proven. It may be new,
/// or may have lost its disk. A leader that a quorum follows proves it by sending it all committed
/// entries.
class UnprovenMemberTest {
    /// A leader of term 2 whose followers have its log of two entries.
    private static LoneMember leader() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        leader.receive(THREE, new Appended(2, 2, leader.now()));
        leader.forget();
        return leader;
    }

    /// It may be new, or may have lost its disk.
    @Test
    void saysWithItsVoteThatItHoldsNothing() {
        var member = new LoneMember(Ballot.NONE);

        member.receive(TWO, new RequestVote(2, new EntryId(2, 5), false));
        member.pass(100 * TIMING.electionMaxNanos());
        member.receive(TWO, new RequestVote(3, new EntryId(2, 5), false));

        assertThat(member.sentTo(TWO))
                .contains(
                        new Vote(2, true, true, EntryId.NONE),
                        new Vote(3, true, true, EntryId.NONE));
    }

    @Test
    void isProvenInThisRunAloneAndByTheLeaderOfThisTerm() {
        var member = new LoneMember(Ballot.NONE);
        member.receive(TWO, new AppendEntries(5, slice(EntryId.NONE, 1, 2, 5), 2, 1));
        var number = member.sent(TWO, Appended.class).unprovenId();

        member.receive(TWO, new Proven(5, number + 1));
        member.receive(TWO, new Proven(4, number));
        member.receive(TWO, new Heartbeat(5, 2, 2));
        assertThat(member.sent(TWO, HeartbeatResponse.class).unprovenId()).isEqualTo(number);

        member.receive(TWO, new Proven(5, number));
        member.receive(TWO, new Heartbeat(5, 2, 3));
        assertThat(member.sent(TWO, HeartbeatResponse.class).unprovenId())
                .isEqualTo(Message.NO_UNPROVEN_ID);
    }

    /// An operator who sees that it is proven may replace the next disk.
    @Test
    void reportsThatItIsProvenOnlyOnceNoCrashCanUndoIt() {
        var member = new LoneMember(Ballot.NONE);
        member.receive(TWO, new AppendEntries(5, slice(EntryId.NONE, 5), 1, 1));
        var number = member.sent(TWO, Appended.class).unprovenId();
        member.holdDisk();

        member.receive(TWO, new Proven(5, number));
        member.receive(TWO, new Heartbeat(5, 1, 2));

        assertThat(member.sent(TWO, HeartbeatResponse.class).unprovenId()).isEqualTo(number);
        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.UNPROVEN);
        assertThat(member.done(Effect.Persist.class).getLast().then())
                .containsExactly(new Effect.Send(TWO, new Appended(5, 1, 2)));
        member.finishWrites();
        assertThat(member.raft().logTrust()).isEqualTo(LogTrust.PROVEN);
    }

    /// The leader would take it for the end of its probing, and send its whole log.
    @Test
    void acknowledgesNothingToANewLeaderWhileItRecordsThatItIsProven() {
        var member = new LoneMember(Ballot.NONE);
        member.receive(TWO, new AppendEntries(5, slice(EntryId.NONE, 1, 2, 5), 2, 1));
        member.holdDisk();
        member.receive(TWO, new Proven(5, member.sent(TWO, Appended.class).unprovenId()));

        member.receive(TWO, new Heartbeat(6, 0, 2));

        assertThat(member.done(Effect.Persist.class).getLast().then()).isEmpty();
    }

    @Test
    void doesNotCountVotesOfUnprovenMembersTowardsAMajority() {
        var candidate = new LoneMember(new Ballot(1, null), 1);
        candidate.campaign();
        candidate.receive(TWO, new PreVote(2, true, true, EntryId.NONE));
        assertThat(candidate.raft().role()).isEqualTo(new Role.PreCandidate());

        candidate.receive(THREE, new PreVote(2, true, true, EntryId.NONE));
        assertThat(candidate.raft().role()).isEqualTo(new Role.Candidate());
        candidate.receive(TWO, new Vote(2, true, true, EntryId.NONE));
        assertThat(candidate.raft().role()).isEqualTo(new Role.Candidate());

        candidate.receive(THREE, new Vote(2, true, true, EntryId.NONE));
        assertThat(candidate.raft().role()).isEqualTo(new Role.Leader());
    }

    /// It may have led this very term before, and have committed entries that it has now lost.
    @Test
    void doesNotCountVotesForWhatItWasBeforeItForgot() {
        var candidate = new LoneMember(new Ballot(2, null, true), 1, 2);
        candidate.step(new Event.ElectionRequested(false));
        var request = candidate.sent(TWO, RequestVote.class);
        assertThat(request.unprovenId()).isNotEqualTo(Message.NO_UNPROVEN_ID);

        for (var late : List.of(Message.NO_UNPROVEN_ID, request.unprovenId() + 1)) {
            candidate.receive(TWO, new Vote(3, true, false, new EntryId(2, 2), late));
            candidate.receive(THREE, new Vote(3, true, false, new EntryId(2, 2), late));
            assertThat(candidate.raft().role()).isEqualTo(new Role.Candidate());
        }

        candidate.receive(TWO, new Vote(3, true, false, new EntryId(2, 2), request.unprovenId()));
        candidate.receive(THREE, new Vote(3, true, false, new EntryId(2, 2), request.unprovenId()));
        assertThat(candidate.raft().role()).isEqualTo(new Role.Leader());
    }

    @Test
    void getsNoSecondVoteInTheTermInWhichItMayHaveForgottenTheFirst() {
        var voter = new LoneMember(new Ballot(2, null), 1, 2);
        var last = new EntryId(2, 2);

        voter.receive(TWO, new RequestVote(3, last, false));
        voter.receive(TWO, new RequestVote(3, last, false));
        voter.receive(TWO, new RequestVote(3, last, false, 77));

        assertThat(voter.sentTo(TWO))
                .containsExactly(
                        new Vote(3, true, false, last),
                        new Vote(3, true, false, last),
                        new Vote(3, false, false, last, 77));
    }

    @Test
    void getsAVoteThatIsUnusedInTheTerm() {
        var voter = new LoneMember(new Ballot(2, null), 1, 2);

        voter.receive(TWO, new RequestVote(3, new EntryId(2, 2), false, 77));

        assertThat(voter.sent(TWO, Vote.class))
                .isEqualTo(new Vote(3, true, false, new EntryId(2, 2), 77));
    }

    /// An earlier leader could commit entries with it that contradict those that it had committed
    /// with others.
    @Test
    void doesNotCommitWithAnUnprovenMember() {
        var leader = LoneMember.leading(2, 1);
        var entries = leader.sent(TWO, AppendEntries.class);

        leader.receive(TWO, new Appended(2, 2, entries.stamp(), 77));
        assertThat(leader.raft().commitIndex()).isZero();

        leader.receive(THREE, new Appended(2, 2, entries.stamp()));
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void doesNotCountAnUnprovenMemberTowardsAQuorum() {
        var leader = leader();
        leader.step(new Event.ReadRequested(1, false));
        var round = leader.sent(TWO, Heartbeat.class);

        leader.receive(TWO, new HeartbeatResponse(2, 2, round.stamp(), 77));
        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();

        leader.receive(THREE, new HeartbeatResponse(2, 2, round.stamp()));
        assertThat(leader.done(Effect.ReadAt.class)).hasSize(1);
    }

    /// A conflict does not tell whether the member still has what it acknowledged.
    @Test
    void doesNotCountAConflictTowardsAQuorum() {
        var leader = LoneMember.leading(2, 1);
        var probe = leader.sent(TWO, AppendEntries.class);
        leader.receive(THREE, new Appended(2, 2, probe.stamp()));
        leader.step(new Event.ReadRequested(1, false));
        var round = leader.sent(TWO, Heartbeat.class);

        leader.receive(TWO, new Conflict(2, 1, EntryId.NONE, round.stamp()));

        assertThat(leader.done(Effect.ReadAt.class)).isEmpty();
    }

    @Test
    void provesAMemberThatHasAllOnceAQuorumHasConfirmedTheLeaderSince() {
        var leader = leader();
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now(), 77));
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);

        leader.pass(TIMING.heartbeatNanos());
        var round = leader.sent(THREE, Heartbeat.class);
        leader.receive(THREE, new HeartbeatResponse(2, 2, round.stamp()));

        assertThat(leader.sent(TWO, Proven.class)).isEqualTo(new Proven(2, 77));
    }

    /// The first message with that information may have been lost.
    @Test
    void isNotifiedWithEachHeartbeatUntilItRespondsAsProven() {
        var leader = leader();
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now(), 77));
        leader.pass(TIMING.heartbeatNanos());
        leader.receive(THREE, new HeartbeatResponse(2, 2, leader.now() + 50));
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));

        leader.propose(1);
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));

        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now() + 50));
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);
    }

    /// Entries never wait for the leader's own disk. Only messages that need not wait get their
    /// payloads.
    @Test
    void sendsEntriesBeforeItsDiskKnowsThatItIsProven() {
        var leader = new LoneMember(new Ballot(1, null, true), 1);
        leader.campaign();
        for (var voter : List.of(TWO, THREE)) {
            leader.receive(voter, new PreVote(2, true, true, EntryId.NONE));
        }
        var unprovenId = leader.sent(TWO, RequestVote.class).unprovenId();
        for (var voter : List.of(TWO, THREE)) {
            leader.receive(voter, new Vote(2, true, true, EntryId.NONE, unprovenId));
        }
        leader.holdDisk();
        leader.receive(TWO, new Appended(2, 2, leader.now(), 77));
        leader.receive(THREE, new Appended(2, 2, leader.now(), 78));
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
        leader.forget();

        leader.propose(1);

        assertThat(leader.sent(TWO, AppendEntries.class).entries().lastIndex()).isEqualTo(3);
        assertThat(leader.done(Effect.Persist.class))
                .allSatisfy(persist -> assertThat(persist.then()).isEmpty());
    }

    @Test
    void isNotProvenBeforeItHoldsTheFirstEntryOfTheLeadersTerm() {
        var leader = LoneMember.leading(2, 1);

        leader.receive(TWO, new Appended(2, 1, leader.now(), 77));
        leader.receive(THREE, new HeartbeatResponse(2, 1, leader.now() + 50));
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);

        leader.receive(TWO, new Appended(2, 2, leader.now(), 77));
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));
    }

    @Test
    void isNotProvenBeforeItHoldsAllThatWasCommittedWhenItWasHeardFirst() {
        var leader = leader();
        leader.propose(3);
        leader.receive(THREE, new Appended(2, 5, leader.now()));
        assertThat(leader.raft().commitIndex()).isEqualTo(5);

        leader.receive(TWO, new Appended(2, 4, leader.now(), 77));
        leader.receive(THREE, new HeartbeatResponse(2, 5, leader.now() + 50));
        leader.pass(TIMING.heartbeatNanos());
        assertThat(leader.sentTo(TWO)).noneMatch(Proven.class::isInstance);

        leader.receive(TWO, new Appended(2, 5, leader.now(), 77));
        assertThat(leader.sentTo(TWO)).contains(new Proven(2, 77));
    }

    @Test
    void isNotReprobedForWhatItDeniedBeforeItsReadmission() {
        var leader = leader();
        var early = leader.now();
        leader.receive(TWO, new HeartbeatResponse(2, 0, leader.now()));
        var probe = leader.sent(TWO, AppendEntries.class);
        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, probe.stamp()));
        leader.step(new Event.RevertAllowed(9, TWO, true));
        assertThat(leader.sentTo(TWO)).contains(new Message.Readmit(2));

        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, early));

        assertThat(leader.sentTo(TWO)).isEmpty();
    }

    @Test
    void isIgnoredIfTheLeaderKnowsNoSuchMember() {
        var leader = leader();

        leader.receive(ExampleGroups.FOUR, new Conflict(2, 2, EntryId.NONE, leader.now()));
        leader.receive(ExampleGroups.FOUR, new Appended(2, 2, leader.now(), 77));

        assertThat(leader.sentTo(ExampleGroups.FOUR)).isEmpty();
    }

    @Test
    void doesNotCampaignWhileItRepairsCorruptData() {
        var member = new LoneMember(new Ballot(2, null).withCorruption(new EntryId(2, 5)), 1);

        member.campaign();

        assertThat(member.raft().role()).isInstanceOf(Role.Follower.class);
    }
}
