package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Checks how a wait for a follower's catch-up ends.
class CatchUpWaitTest {
    private static final MemberId LEARNER = MemberId.of(4);

    @AutoClose private final ManualClockGroup group = new ManualClockGroup(3, 4);

    private CompletableFuture<RaftState> await(int at, MemberId member) {
        var caughtUp = group.node(at).membership().awaitCaughtUp(member, 0, LocalGroup.LONG);
        group.run();
        return caughtUp;
    }

    private CompletableFuture<RaftState> awaitALearnerThatLags() {
        group.cut(4);
        group.write(1, "missed");
        var caughtUp = await(1, LEARNER);
        assertThat(caughtUp).isNotDone();
        return caughtUp;
    }

    private static ChangeRejection reason(CompletableFuture<?> rejected) {
        assertThat(rejected).isCompletedExceptionally();
        return ((RaftException.ChangeRejected) rejected.exceptionNow()).reason();
    }

    @Test
    void completesWhenTheFollowerHasCaughtUp() {
        var caughtUp = awaitALearnerThatLags();

        group.reconnect(4);
        group.pass(10 * ManualClockGroup.TIMING.heartbeatNanos());

        assertThat(caughtUp).isCompleted();
    }

    @Test
    void completesImmediatelyForTheLeaderItself() {
        assertThat(await(1, MemberId.of(1))).isCompleted();
    }

    @Test
    void worksThroughAFollower() {
        group.cut(4);
        group.write(1, "missed");
        var caughtUp = await(2, LEARNER);
        assertThat(caughtUp).isNotDone();

        group.reconnect(4);
        group.pass(2 * ManualClockGroup.TIMING.electionMaxNanos());

        assertThat(caughtUp).isCompleted();
        assertThat(await(2, MemberId.of(1))).isCompleted();
        assertThat(reason(await(2, MemberId.of(9))))
                .isEqualTo(new ChangeRejection.UnknownMember(MemberId.of(9)));
    }

    @Test
    void timesOutThroughAFollower() {
        group.cut(4);
        group.write(1, "missed");
        var caughtUp = await(2, LEARNER);

        group.pass(LocalGroup.LONG.toNanos());

        assertThat(caughtUp.exceptionNow()).isInstanceOf(RaftException.TimedOut.class);
    }

    @Test
    void failsThroughAFollowerWhenTheLeaderIsLost() {
        group.cut(4);
        group.write(1, "missed");
        var caughtUp = await(2, LEARNER);

        group.cut(1);
        group.pass(4 * ManualClockGroup.TIMING.electionMaxNanos());

        assertThat(reason(caughtUp)).isEqualTo(new ChangeRejection.LeadershipLost());
    }

    @Test
    void isRejectedForAMemberThatTheGroupDoesNotHave() {
        var outsider = MemberId.of(9);

        assertThat(reason(await(1, outsider)))
                .isEqualTo(new ChangeRejection.UnknownMember(outsider));
    }

    @Test
    void failsWhenThisMemberLosesLeadership() {
        var caughtUp = awaitALearnerThatLags();

        var transferred = group.node(1).membership().transferLeadership();
        group.run();

        assertThat(transferred).isCompleted();
        assertThat(group.leaderOtherThan(1)).isNotZero();
        assertThat(reason(caughtUp)).isEqualTo(new ChangeRejection.LeadershipLost());
        assertThat(caughtUp.exceptionNow()).hasMessageContaining("the progress of member 4");
    }

    @Test
    void failsWhenTheFollowerIsRemoved() {
        var caughtUp = awaitALearnerThatLags();

        var removed =
                group.node(1)
                        .membership()
                        .change(
                                new MembershipChange.RemoveLearners(
                                        new TreeSet<>(List.of(LEARNER))));
        group.run();

        assertThat(removed).isCompleted();
        assertThat(reason(caughtUp)).isEqualTo(new ChangeRejection.UnknownMember(LEARNER));
    }

    @Test
    void timesOutWhenTheFollowerStaysDown() {
        var caughtUp = awaitALearnerThatLags();

        group.pass(LocalGroup.LONG.toNanos());

        assertThat(caughtUp.exceptionNow())
                .isInstanceOf(RaftException.TimedOut.class)
                .hasMessageContaining("member 4 to lag behind by at most 0 entries");
    }
}
