package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.memberOf;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Traces 90 to 96 show whole failovers. This member has no lease reads, and member 2 leads.
class FailoverTest {
    private static final EntryId FIRST = new EntryId(1, 1);
    private static final EntryId LAST = new EntryId(2, 2);

    private final LoneMember member = new LoneMember(new Ballot(2, null), 1, 2);

    @Test
    void grantsAPreVoteOnceItHasLostALeaderWithoutALease() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1, false));
        member.step(new Event.Disconnected(TWO));

        assertThat(grantsAPreVote()).isTrue();
    }

    /// As while lease reads are enabled on one member after the other.
    @Test
    void respectsTheLeaseOfALeaderWithOtherOptions() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1, true));
        member.step(new Event.Disconnected(TWO));

        member.pass(TIMING.electionMinNanos() - 1);
        assertThat(member.sentTo(THREE)).isEmpty();
        assertThat(grantsAPreVote()).isFalse();
        member.pass(1);
        assertThat(grantsAPreVote()).isTrue();
    }

    @Test
    void assumesALeaseUntilTheFirstHeartbeat() {
        member.receive(TWO, new Message.AppendEntries(2, LoneMember.slice(LAST), 2, 1));
        member.step(new Event.Disconnected(TWO));

        assertThat(grantsAPreVote()).isFalse();
    }

    @Test
    void ignoresTheLossOfAnotherFollower() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1));
        member.step(new Event.Disconnected(THREE));

        assertThat(member.raft().leader()).isEqualTo(TWO);
        assertThat(grantsAPreVote()).isFalse();
    }

    /// With a lease, it could expire just after another member's turn, and split the vote.
    @Test
    void theElectionTimeoutDoesNotInterruptAnotherCandidate() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1, true));
        var timeout = member.raft().deadline() - member.now();
        member.step(new Event.Disconnected(TWO));
        member.step(timeout - 1, new Event.Received(THREE, new Message.RequestPreVote(3, LAST)));

        member.pass(1);

        assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));
    }

    /// A slow disk may take longer than a turn to persist the votes.
    @Test
    void givesAnElectionAFullTimeout() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1));
        member.step(new Event.Disconnected(TWO));
        member.campaign();
        member.receive(THREE, new Message.PreVote(3, true, false, LAST));

        assertThat(member.raft().role()).isEqualTo(new Role.Candidate());
        assertThat(untilDeadline(member)).isGreaterThanOrEqualTo(TIMING.electionMinNanos());
    }

    @Test
    void fallsBackToElectionTimeoutsWithoutAQuorum() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1));
        member.step(new Event.Disconnected(TWO));
        var endsAt = member.now() + TIMING.electionMaxNanos();
        while (member.now() < endsAt) {
            member.campaign();
        }
        member.campaign();

        assertThat(untilDeadline(member)).isGreaterThanOrEqualTo(TIMING.electionMinNanos());
    }

    @ParameterizedTest
    @CsvSource({"100, 10", "50, 110"})
    void itsTurnDependsOnItsPriority(int priority, long nanos) {
        assertThat(untilDeadline(afterTheLoss(priority))).isEqualTo(nanos);
    }

    @Test
    void endsWhenTheLeaderIsBack() {
        var follower = afterTheLoss(100);

        follower.receive(TWO, new Message.Heartbeat(1, 1, 2));

        assertThat(untilDeadline(follower)).isGreaterThanOrEqualTo(TIMING.electionMinNanos());
    }

    @Test
    void endsAfterTheLongestElectionTimeout() {
        var follower = afterTheLoss(100);

        follower.pass(TIMING.electionMaxNanos());

        assertThat(untilDeadline(follower)).isGreaterThanOrEqualTo(TIMING.electionMinNanos());
    }

    @Test
    void aFollowerWaitsForTheCandidateThatItSupports() {
        var follower = afterTheLoss(100);

        follower.receive(THREE, new Message.RequestPreVote(2, FIRST));

        assertThat(untilDeadline(follower)).isEqualTo(TIMING.heartbeatNanos());
    }

    @Test
    void theLowerIdMakesWayOnlyForALongerLog() {
        var candidate = afterTheLoss(100);
        candidate.campaign();

        candidate.receive(THREE, new Message.RequestPreVote(2, FIRST));
        assertThat(candidate.raft().role()).isEqualTo(new Role.PreCandidate());
        assertThat(untilDeadline(candidate)).isEqualTo(TIMING.heartbeatNanos());

        candidate.receive(THREE, new Message.RequestPreVote(2, new EntryId(1, 2)));
        assertThat(candidate.raft().role()).isEqualTo(new Role.Follower(null));
    }

    @Test
    void aShorterLogDoesNotShortenALease() {
        member.receive(TWO, new Message.Heartbeat(2, 2, 1, true));
        member.step(new Event.Disconnected(TWO));

        member.receive(THREE, new Message.RequestPreVote(3, FIRST));

        assertThat(untilDeadline(member)).isGreaterThan(TIMING.electionMinNanos());
    }

    @Test
    void priorityZeroHasATurnOnlyAfterAShorterLogInTheSameFailover() {
        var arbiter = afterTheLoss(0);
        arbiter.campaign();
        assertThat(arbiter.raft().role()).isEqualTo(new Role.Follower(null));

        arbiter.receive(THREE, new Message.RequestPreVote(2, EntryId.NONE));
        arbiter.pass(1);
        assertThat(arbiter.raft().role()).isEqualTo(new Role.PreCandidate());

        loseTheLeader(arbiter);
        arbiter.campaign();
        assertThat(arbiter.raft().role()).isEqualTo(new Role.Follower(null));
    }

    /// A member in term 1 that has just lost its leader.
    private static LoneMember afterTheLoss(int priority) {
        var follower = memberOf(ProtocolOptions.DEFAULT.withPriority(priority), SELF, TWO, THREE);
        loseTheLeader(follower);
        return follower;
    }

    private static void loseTheLeader(LoneMember follower) {
        follower.receive(TWO, new Message.Heartbeat(1, 1, follower.now()));
        follower.step(new Event.Disconnected(TWO));
    }

    private static long untilDeadline(LoneMember member) {
        return member.raft().deadline() - member.now();
    }

    private boolean grantsAPreVote() {
        member.receive(THREE, new Message.RequestPreVote(3, LAST));
        return member.sent(THREE, Message.PreVote.class).granted();
    }
}
