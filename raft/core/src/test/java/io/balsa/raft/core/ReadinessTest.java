package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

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

    private void report(MemberId from, long matched, Readiness readiness) {
        leader.receive(
                from,
                new Message.Appended(
                        2, matched, leader.now() + 50, Message.NO_UNPROVEN_ID, readiness));
    }

    private List<MemberId> successors() {
        return Stream.of(TWO, THREE)
                .filter(to -> leader.sentTo(to).contains(new Message.TimeoutNow(2)))
                .toList();
    }
}
