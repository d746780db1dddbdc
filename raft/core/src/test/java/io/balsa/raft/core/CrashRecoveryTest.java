package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.Conflict;
import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.core.Message.HeartbeatResponse;
import io.balsa.raft.core.Message.ReadIndex;
import io.balsa.raft.core.Message.RequestPreVote;
import io.balsa.raft.core.Message.RequestReadIndex;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.TreeMap;

/// Checks that members resume after a crash, a loss or a stall, and trust nothing from an earlier
/// incarnation.
class CrashRecoveryTest {
    private static final EntryId FIRST = new EntryId(1, 1);
    private static final EntryId BLANK = new EntryId(2, 2);

    /// A leader whose followers hold all of its log, with nothing in flight.
    private static LoneMember leaderAtRest() {
        var leader = LoneMember.leading(2, 1);
        leader.receive(TWO, new Appended(2, 2, 0));
        leader.receive(THREE, new Appended(2, 2, 0));
        leader.forget();
        return leader;
    }

    @Test
    void reprobesAFollowerThatForgotItsMatchIndex() {
        var leader = leaderAtRest();

        leader.receive(TWO, new HeartbeatResponse(2, 0, 0));

        assertThat(leader.sent(TWO, AppendEntries.class).entries()).isEqualTo(slice(BLANK));
    }

    @Test
    void doesNotProbeAFollowerWithEntriesInFlight() {
        var leader = leaderAtRest();
        leader.propose(1);
        leader.forget();

        leader.receive(TWO, new HeartbeatResponse(2, 0, 0));

        assertThat(leader.sentTo(TWO)).isEmpty();
    }

    @Test
    void doesNotKeepProbingAFollowerThatLostAcknowledgedEntries() {
        var leader = leaderAtRest();
        leader.receive(TWO, new HeartbeatResponse(2, 0, 0));
        leader.forget();

        leader.receive(TWO, new Conflict(2, 2, EntryId.NONE, 0));

        assertThat(leader.sentTo(TWO)).isEmpty();
    }

    /// Resending at a fixed rate would fill a slow connection with duplicates.
    @Test
    void waitsTwiceAsLongForAFollowerThatWasOnlySlow() {
        var leader = leaderAtRest();
        leader.propose(2);
        leader.forget();

        passHalfATimeout(leader);
        assertThat(leader.sentTo(TWO)).hasAtLeastOneElementOfType(AppendEntries.class);
        passHalfATimeout(leader);
        assertThat(leader.sentTo(TWO)).doesNotHaveAnyElementsOfTypes(AppendEntries.class);
        passHalfATimeout(leader);
        assertThat(leader.sentTo(TWO)).hasAtLeastOneElementOfType(AppendEntries.class);
    }

    @Test
    void keepsItsBackoffUntilPipelinedEntriesArrive() {
        var leader = leaderAtRest();
        leader.propose(2);
        passHalfATimeout(leader);
        leader.receive(TWO, new Appended(2, 2, leader.now()));
        assertThat(leader.sentTo(TWO)).hasAtLeastOneElementOfType(AppendEntries.class);

        passHalfATimeout(leader);
        assertThat(leader.sentTo(TWO)).doesNotHaveAnyElementsOfTypes(AppendEntries.class);
    }

    @Test
    void resetsItsBackoffOncePipelinedEntriesHaveArrived() {
        var leader = leaderAtRest();
        leader.propose(2);
        passHalfATimeout(leader);
        leader.receive(TWO, new Appended(2, 4, leader.now()));
        leader.propose(1);
        leader.receive(TWO, new Appended(2, 5, leader.now()));
        leader.propose(1);
        leader.forget();

        passHalfATimeout(leader);

        assertThat(leader.sentTo(TWO)).hasAtLeastOneElementOfType(AppendEntries.class);
    }

    @Test
    void clearsInFlightMessagesToAnUnreachableMember() {
        var leader = leaderAtRest();
        leader.propose(2);

        leader.step(new Event.Unreachable(TWO));

        var follower = requireNonNull(leader.raft().followers().get(TWO));
        assertThat(follower.inFlightMessages()).isZero();
        assertThat(follower.inFlightBytes()).isZero();
    }

    private static void passHalfATimeout(LoneMember leader) {
        leader.pass(TIMING.electionMinNanos() / 2);
        leader.receive(TWO, new HeartbeatResponse(2, 2, leader.now()));
    }

    @Test
    void acceptsALateResponseToARetriedRead() {
        var follower = new LoneMember(new Ballot(2, null), 1);
        follower.receive(TWO, new Heartbeat(2, 0, 3));
        follower.step(new Event.ReadRequested(5, false));
        var request = follower.sent(TWO, RequestReadIndex.class);

        follower.pass(TIMING.heartbeatNanos());
        assertThat(follower.sent(TWO, RequestReadIndex.class)).isEqualTo(request);
        follower.receive(TWO, new ReadIndex(2, request.read(), 1));

        assertThat(follower.done(Effect.ReadAt.class)).containsExactly(new Effect.ReadAt(5, 1));
    }

    @Test
    void rejectsReadsThatWaitForAQuorumWhenALaterLeaderAppears() {
        var leader = leaderAtRest();
        leader.step(new Event.ReadRequested(5, false));

        leader.receive(TWO, new Heartbeat(3, 0, 1));

        assertThat(leader.done(Effect.RejectRead.class))
                .containsExactly(new Effect.RejectRead(5, new Rejection.NotLeader(null)));
    }

    @Test
    void rejectsReadsThatWaitForItsFirstEntryWhenALaterLeaderAppears() {
        var leader = LoneMember.leading(2, 1);
        leader.raft().step(leader.now(), new Event.ReadRequested(5, false));

        leader.receive(TWO, new Heartbeat(3, 0, 1));

        assertThat(leader.done(Effect.RejectRead.class))
                .containsExactly(new Effect.RejectRead(5, new Rejection.NotLeader(null)));
    }

    @Test
    void bootstrapsAfterACrashLeftOnlyTheBallot() {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= 3; id++) {
            addresses.put(MemberId.of(id), "m" + id);
        }
        var member = new LoneMember(new Ballot(2, LoneMember.SELF));

        member.step(new Event.Bootstrapped(Membership.ofVoters(addresses)));

        assertThat(member.raft().lastEntry()).isEqualTo(FIRST);
        assertThat(member.sent(TWO, RequestPreVote.class)).isEqualTo(new RequestPreVote(3, FIRST));
    }

    /// Otherwise it would persist a group that it can never lead.
    @Test
    void doesNotBootstrapAGroupInWhichItIsNotAVoter() {
        var member = new LoneMember(Ballot.NONE);

        member.step(new Event.Bootstrapped(ExampleGroups.voters(TWO, THREE)));

        assertThat(member.raft().lastEntry()).isEqualTo(EntryId.NONE);
        assertThat(member.raft().membershipStatus()).isEqualTo(MembershipStatus.NOT_A_MEMBER);
        assertThat(member.raft().role()).isEqualTo(new Role.Follower(null));
    }

    /// The stamp may come from before a restart of the leader that set its clock back.
    @Test
    void confirmsNothingToALeaderOfAnEarlierTerm() {
        var member = new LoneMember(new Ballot(5, null), 1);

        member.receive(TWO, new Heartbeat(4, 0, 777));

        assertThat(member.sent(TWO, HeartbeatResponse.class))
                .isEqualTo(new HeartbeatResponse(5, 0, Message.NO_STAMP));
    }

    @Test
    void rejectsEntriesOfALaterTermThanTheirLeader() {
        var entries = slice(FIRST, 3);

        assertThatThrownBy(() -> new AppendEntries(2, entries, 0, 0))
                .hasMessageContaining("higher term");
    }

    @Test
    void ignoresAReadIndexResponseWithoutALeader() {
        var follower = new LoneMember(new Ballot(2, null), 1);

        follower.receive(TWO, new ReadIndex(2, 7, 1));

        assertThat(follower.done(Effect.class)).isEmpty();
    }

    /// Its log was empty, but it may have followed a leader.
    @Test
    void isStickyAfterARestartWithOnlyABallot() {
        var config = new RaftConfig(LoneMember.SELF, TIMING, Limits.DEFAULT);
        var found = new PersistedState(new Ballot(2, null), LogSlice.EMPTY);
        var member = new Raft(config, found, _ -> 10, TraceCluster.random(LoneMember.SELF));
        member.start(0);

        member.step(0, new Event.Received(TWO, new RequestPreVote(3, FIRST)));

        assertThat(member.effects())
                .containsExactly(
                        new Effect.Send(TWO, new Message.PreVote(2, false, false, EntryId.NONE)));
    }

    /// It may have been deposed: the change may alter what a later leader has made of the group.
    @Test
    void completesANoOpChangeOnlyOnceAQuorumHasConfirmedIt() {
        var leader = ExampleGroups.leader();
        var same = new MembershipChange.SetAddress(LoneMember.TWO, "m2");

        ExampleGroups.change(leader, same);
        assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();
        var round = leader.sent(LoneMember.TWO, Message.Heartbeat.class);
        leader.receive(LoneMember.TWO, new Message.HeartbeatResponse(2, 2, round.stamp()));
        assertThat(leader.done(Effect.ChangeDone.class)).hasSize(1);

        leader.forget();
        ExampleGroups.change(leader, same);
        leader.receive(LoneMember.THREE, new Message.Heartbeat(3, 0, 1));
        assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();
        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(new Effect.RejectChange(8, new ChangeRejection.LeadershipLost()));
    }

    /// No other change is in progress, so the rejection must not say so.
    @Test
    void reportsTheLimitWhenTooManyNoOpChangesWait() {
        var leader = ExampleGroups.leader();
        var same = new MembershipChange.SetAddress(LoneMember.TWO, "m2");
        for (var i = 0; i < 1_024; i++) {
            ExampleGroups.change(leader, same);
        }
        assertThat(leader.done(Effect.RejectChange.class)).isEmpty();

        ExampleGroups.change(leader, same);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(
                        new Effect.RejectChange(8, new ChangeRejection.TooManyNoOpChanges(1_024)));
        var last = (Message.Heartbeat) leader.sentTo(LoneMember.TWO).getLast();
        leader.forget();
        leader.receive(LoneMember.TWO, new Message.HeartbeatResponse(2, 2, last.stamp()));
        assertThat(leader.done(Effect.ChangeDone.class)).hasSize(1_024);
        ExampleGroups.change(leader, same);
        assertThat(leader.done(Effect.RejectChange.class)).isEmpty();
    }
}
