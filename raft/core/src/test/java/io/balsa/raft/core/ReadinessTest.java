package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

/// A member is healthy if it applies: promotion, removal and leadership all depend on that.
class ReadinessTest {
    private static final Readiness STALLED = new Readiness(100, false, true);

    private final LoneMember leader = leader();

    @Test
    void aLearnerIsPromotedOnlyOnceItApplies() {
        change(leader, new MembershipChange.AddVoters(at(FOUR)));
        report(TWO, 3, Readiness.DEFAULT);
        report(THREE, 3, Readiness.DEFAULT);
        leader.forget();

        report(FOUR, 3, STALLED);
        assertThat(configured(leader)).isEmpty();

        report(FOUR, 3, Readiness.DEFAULT);
        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void noVoterIsRemovedIfTooFewOfTheRestApply() {
        report(TWO, 2, Readiness.DEFAULT);
        report(THREE, 2, STALLED);
        leader.forget();

        change(leader, new MembershipChange.RemoveVoters(ids(TWO), false));

        assertThat(configured(leader)).isEmpty();
    }

    @Test
    void aFollowerIsSentNoMoreThanItHasRoomFor() {
        report(TWO, 2, new Readiness(100, true, true, 0));
        leader.forget();

        leader.step(new Event.Proposed(1, 1, 10, 0));
        assertThat(progress(TWO).inFlightMessages()).isZero();

        report(TWO, 2, new Readiness(100, true, true, 25));
        leader.step(new Event.Proposed(2, 1, 10, 0));
        leader.step(new Event.Proposed(3, 1, 10, 0));
        assertThat(progress(TWO).inFlightBytes()).isEqualTo(20);
    }

    @Test
    void aTransferPrefersTheHigherPriority() {
        report(TWO, 2, new Readiness(0, true, true));
        report(THREE, 2, new Readiness(1, true, true));

        leader.step(new Event.TransferRequested(1, null));

        assertThat(successors()).containsExactly(THREE);
    }

    @Test
    void aTransferWaitsUntilItsTargetApplies() {
        report(TWO, 2, STALLED);
        leader.step(new Event.TransferRequested(1, TWO));
        assertThat(successors()).isEmpty();

        report(TWO, 2, Readiness.DEFAULT);
        assertThat(successors()).containsExactly(TWO);
    }

    @Test
    void aLeaderThatDoesNotApplyHandsOverOnlyToOneThatDoes() {
        report(TWO, 2, STALLED);
        report(THREE, 2, STALLED);
        leader.step(new Event.ApplyChanged(false));
        leader.pass(1);
        assertThat(successors()).isEmpty();

        report(THREE, 2, Readiness.DEFAULT);
        leader.pass(1);
        assertThat(successors()).containsExactly(THREE);
    }

    @Test
    void aLateResponseDoesNotSayWhetherAMemberApplies() {
        report(TWO, 2, Readiness.DEFAULT);

        report(TWO, 2, leader.now(), STALLED);

        assertThat(progress(TWO).applies()).isTrue();
    }

    @Test
    void aResponseToASnapshotCanOnlySayThatAMemberDoesNotApply() {
        report(TWO, 2, Message.NO_STAMP, STALLED);
        assertThat(progress(TWO).applies()).isFalse();

        report(TWO, 2, Message.NO_STAMP, Readiness.DEFAULT);
        assertThat(progress(TWO).applies()).isFalse();
    }

    @Test
    void theResponsesOfAnIsolatedMemberSayNothing() {
        leader.receive(TWO, new Message.Isolated(2, EntryId.NONE));
        assertThat(progress(TWO).phase()).isEqualTo(FollowerProgress.Phase.ISOLATED);

        report(TWO, 2, STALLED);
        report(TWO, 2, Message.NO_STAMP, STALLED);

        assertThat(progress(TWO).applies()).isTrue();
    }

    @Test
    void aMemberSaysWhetherItAcceptsItsPromotion() {
        var member = new LoneMember(new Ballot(2, null), 1);
        for (var accepts : List.of(false, true)) {
            member.step(
                    new Event.SwitchesSet(accepts ? Switches.ON : new Switches(true, true, false)));
            member.receive(TWO, new Message.Heartbeat(2, 0, 1));

            var response = member.sent(TWO, Message.HeartbeatResponse.class);
            assertThat(response.readiness().acceptsPromotion()).isEqualTo(accepts);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, true, false", "2, false, true", "1, true, true"})
    void learnersThatWaitForPromotionKeepAVoterThatApplies(
            int learners, boolean applies, boolean isRemoved) {
        change(leader, new MembershipChange.AddLearners(learners == 1 ? at(4) : at(4, 5), true));
        report(TWO, 3, Readiness.DEFAULT);
        report(THREE, 3, applies ? Readiness.DEFAULT : STALLED);
        leader.forget();

        change(
                leader,
                new MembershipChange.Immediate(
                        new MembershipChange.RemoveVoters(ids(THREE), false)));

        assertThat(configured(leader)).hasSize(isRemoved ? 1 : 0);
    }

    @Test
    void thePriorityOfAMemberThatHasNotCaughtUpDoesNotCount() {
        leader.propose(1);
        report(THREE, 3, new Readiness(0, true, true));
        leader.step(new Event.Unreachable(TWO));

        leader.step(new Event.TransferRequested(1, null));

        assertThat(successors()).containsExactly(THREE);
    }

    @Test
    void aRemovedLeaderHandsOverToOneThatDoesNotApply() {
        change(leader, new MembershipChange.ReplaceVoters(at(TWO, THREE), false));
        for (var index = 3; index <= 4; index++) {
            report(TWO, index, STALLED);
            report(THREE, index, STALLED);
        }

        assertThat(successors()).containsExactly(TWO);
    }

    @Test
    void aLeaderWithAFullDiskHandsOverToOneThatDoesNotApply() {
        report(TWO, 2, STALLED);
        report(THREE, 2, STALLED);

        leader.step(new Event.DiskChanged(DiskState.FULL));
        leader.pass(1);

        assertThat(successors()).containsExactly(TWO);
    }

    @Test
    void aLeaderThatDoesNotApplyTriesAgainAfterTwoElectionTimeouts() {
        leader.step(new Event.ApplyChanged(false));
        leader.pass(1);
        passInContact(TIMING.electionMinNanos());
        assertThat(successors()).containsExactly(TWO);

        passInContact(2 * TIMING.electionMaxNanos() - TIMING.electionMinNanos() - 1);
        assertThat(successors()).isEmpty();

        leader.pass(1);
        assertThat(successors()).containsExactly(TWO);
    }

    @Test
    void aLeaderThatDoesNotApplyKeepsTheTargetOfATransfer() {
        leader.propose(1);
        report(TWO, 3, Readiness.DEFAULT);
        leader.step(new Event.TransferRequested(1, THREE));

        leader.step(new Event.ApplyChanged(false));
        report(THREE, 3, Readiness.DEFAULT);

        assertThat(successors()).containsExactly(THREE);
    }

    @Test
    void theOnlyVoterLeadsAlthoughItDoesNotApply() {
        var alone = ExampleGroups.memberOf(ProtocolOptions.DEFAULT, SELF);
        alone.campaign();

        alone.step(new Event.ApplyChanged(false));
        alone.pass(1);

        assertThat(alone.raft().role()).isEqualTo(new Role.Leader());
    }

    @Test
    void aForcedRecoveryCommitsAtOnceAndWaitsForNoLostEntry() {
        var member = new LoneMember(new Ballot(2, null), 1, 2, 2);
        member.step(new Event.EntryRequired(Ballot.UNKNOWN));
        member.holdDisk();

        member.step(new Event.RecoveryForced(1));
        assertThat(member.raft().commitIndex()).isEqualTo(3);
        member.finishWrites();

        assertThat(member.raft().role()).isEqualTo(new Role.Leader());
        assertThat(member.raft().term()).as("one for the membership, one to lead").isEqualTo(4);
        assertThat(member.done(Effect.RevertNoted.class))
                .containsExactly(new Effect.RevertNoted(1));
    }

    @Test
    void aForcedRecoveryKeepsTheWholeLogAndRetiresTheOthers() {
        leader.propose(2);

        leader.step(new Event.RecoveryForced(1));

        var raft = leader.raft();
        assertThat(raft.role()).isEqualTo(new Role.Leader());
        assertThat(raft.commitIndex()).isEqualTo(raft.lastEntry().index()).isGreaterThan(4);
        assertThat(raft.membership().members()).containsExactly(SELF);
        assertThat(raft.membership().retired()).containsExactly(TWO, THREE);

        leader.receive(TWO, new Message.Heartbeat(99, 0, 0));
        assertThat(raft.role()).isEqualTo(new Role.Leader());
    }

    @Test
    void aForcedRecoveryKeepsEarlierIdsRetired() {
        var once = leader.raft().membership().reducedTo(SELF);

        assertThat(once.reducedTo(SELF).retired()).containsExactly(TWO, THREE);
    }

    private void passInContact(long nanos) {
        for (var left = nanos; left > 0; left -= TIMING.heartbeatNanos()) {
            leader.pass(Math.min(left, TIMING.heartbeatNanos()));
            report(TWO, 2, Readiness.DEFAULT);
            report(THREE, 2, Readiness.DEFAULT);
        }
    }

    private FollowerProgress progress(MemberId follower) {
        return requireNonNull(leader.raft().followers().get(follower));
    }

    private void report(MemberId from, long matched, Readiness readiness) {
        report(from, matched, leader.now() + 50, readiness);
    }

    private void report(MemberId from, long matched, long stamp, Readiness readiness) {
        leader.receive(
                from, new Message.Appended(2, matched, stamp, Message.NO_UNPROVEN_ID, readiness));
    }

    private List<MemberId> successors() {
        return Stream.of(TWO, THREE)
                .filter(to -> leader.sentTo(to).contains(new Message.TimeoutNow(2)))
                .toList();
    }
}
