package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FIVE;
import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.configured;
import static io.balsa.raft.core.ExampleGroups.elect;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.ExampleGroups.leaderThatWaitsForFour;
import static io.balsa.raft.core.ExampleGroups.leaderWith;
import static io.balsa.raft.core.ExampleGroups.memberOf;
import static io.balsa.raft.core.ExampleGroups.memberWith;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddLearners;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;

/// Checks when learners have caught up and become voters, and when the leader abandons the change
/// (Raft thesis §4.2.1).
class LearnerCatchUpTest {
    @Test
    void arePromotedAutomaticallyWhenCaughtUpAndResponsive() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR, FIVE), true));
        leader.receive(TWO, new Appended(2, 3, 0));
        leader.forget();
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 2);

        assertThat(configured(leader)).hasSize(1);
        assertThat(leader.raft().membership().voterSets())
                .containsExactly(ids(SELF, TWO, THREE), ids(SELF, TWO, THREE, FOUR));
        assertThat(leader.raft().membership().promotable()).isEqualTo(ids(FIVE));
    }

    @Test
    void areNotPromotedAutomaticallyWhileTheyDecline() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), true));
        leader.receive(TWO, new Appended(2, 3, 0));
        leader.forget();

        leader.receive(
                FOUR,
                new Appended(
                        2,
                        3,
                        leader.now() + 50,
                        Message.NO_UNPROVEN_ID,
                        new Readiness(100, true, false)));
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 3);
        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void arePromotedOnlyAfterADelayWithoutAnInterruption() {
        var leader =
                memberOf(ProtocolOptions.DEFAULT.withPromotionDelayNanos(500), SELF, TWO, THREE);
        elect(leader, 2);
        respond(leader, TWO, 2);
        change(leader, new AddLearners(at(FOUR), true));
        respond(leader, TWO, 3);
        leader.forget();
        respond(leader, FOUR, 3);
        leader.pass(400);

        leader.step(new Event.Unreachable(FOUR));
        respond(leader, FOUR, 3);
        leader.pass(499);
        assertThat(configured(leader)).isEmpty();

        leader.pass(1);
        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void stayLearnersUntilTheirAdditionIsCommitted() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), true));
        leader.forget();

        respond(leader, FOUR, 3);

        assertThat(configured(leader)).isEmpty();
    }

    @Test
    void stayLearnersWhileTheyLagBehind() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), true));
        leader.propose(1_000);
        leader.receive(TWO, new Appended(2, 1_003, leader.now()));
        leader.forget();

        respond(leader, FOUR, 2);
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 3);
        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void becomeVotersOnlyOnceTheyKnowWhatWasCommittedWhenTheTermBegan() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), true));
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        leader.forget();

        respond(leader, FOUR, 1);
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 2);
        assertThat(configured(leader)).hasSize(1);
    }

    /// Before that, the entries that were committed at the beginning of the term are on their
    /// disks, but they do not know that these are committed.
    @Test
    void becomeVotersOnlyAfterAcknowledgingACommitOfThisTerm() {
        var membership =
                new Membership(
                        List.of(ids(SELF, TWO, THREE)),
                        ids(FOUR),
                        at(SELF, TWO, THREE, FOUR),
                        ids(FOUR),
                        new TreeSet<>());
        var leader = memberWith(membership);
        elect(leader, 3);
        var entries = leader.sent(FOUR, Message.AppendEntries.class);
        leader.receive(FOUR, new Appended(3, 3, entries.stamp()));
        leader.forget();

        leader.raft().step(leader.now(), new Event.HeartbeatRequested());
        leader.receive(TWO, new Appended(3, 3, leader.now()));
        assertThat(configured(leader)).isEmpty();

        var output = leader.sent(FOUR, Message.Heartbeat.class);
        assertThat(output.commit()).isEqualTo(3);
        leader.receive(FOUR, new Message.HeartbeatResponse(3, 3, output.stamp()));
        assertThat(configured(leader)).hasSize(1);
    }

    @Test
    void stayLearnersWhileTheyCannotBeReached() {
        var leader = leaderWith(FOUR);
        leader.step(new Event.Unreachable(FOUR));

        change(leader, new MembershipChange.Promote(ids(FOUR)));
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 3);
        assertThat(configured(leader)).hasSize(1);
    }

    /// As voters they could delay every later commit.
    @Test
    void stayLearnersWhileTheirDisksTakeNoWrites() {
        var leader = leaderWith(FOUR);
        leader.receive(
                FOUR,
                new Message.HeartbeatResponse(
                        2, 3, leader.now(), Message.NO_UNPROVEN_ID, DiskState.FULL));

        change(leader, new MembershipChange.Promote(ids(FOUR)));
        assertThat(configured(leader)).isEmpty();

        respond(leader, FOUR, 3);
        leader.receive(FOUR, new Message.HeartbeatResponse(2, 3, leader.now()));
        assertThat(configured(leader)).hasSize(1);
    }

    /// The rest of the change waits until they are voters.
    @Test
    void areTheOnlyOnesAddedAsLearners() {
        var leader = leader();
        var add = new MembershipChange.AddVoters(at(FOUR));

        change(leader, new MembershipChange.Batch(List.of(add, new AddLearners(at(FIVE), false))));

        assertThat(leader.raft().membership().learners()).isEqualTo(ids(FOUR));
        assertThat(leader.raft().membership().addresses()).isEqualTo(at(SELF, TWO, THREE, FOUR));
    }

    @Test
    void stayLearnersWhileTheyAreSilent() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), false));
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        respond(leader, FOUR, 3);
        leader.pass(TIMING.electionMinNanos());
        leader.receive(TWO, new Message.HeartbeatResponse(2, 3, leader.now()));
        leader.pass(50);

        change(leader, new MembershipChange.Promote(ids(FOUR)));
        assertThat(leader.raft().membership().isJoint()).isFalse();

        respond(leader, FOUR, 3);
        assertThat(leader.raft().membership().isJoint()).isTrue();
    }

    /// The first step of the change made a learner of the member at its new address. So no member
    /// has the address with which the change begins any more.
    @Test
    void areAbandonedWithAChangeThatCannotContinue() {
        var leader = leader();
        var move = new MembershipChange.SetAddress(FOUR, "elsewhere");
        var add = new MembershipChange.AddVoters(at(FOUR));

        change(leader, new MembershipChange.Batch(List.of(add, move)));
        leader.receive(TWO, new Appended(2, 3, leader.now()));

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(
                        new Effect.RejectChange(8, new ChangeRejection.MemberExists(FOUR)));
    }

    /// Lets time pass while member 4 does not respond.
    private static void keepSilent(LoneMember leader) {
        for (var passed = 0L; passed <= 10 * TIMING.electionMaxNanos(); passed += 500) {
            leader.pass(500);
            leader.receive(TWO, new Message.HeartbeatResponse(2, 3, leader.now()));
            leader.receive(THREE, new Message.HeartbeatResponse(2, 2, leader.now()));
        }
    }

    @Test
    void areAbandonedWhenTheyAreToVoteAndAreSilentForLong() {
        var leader = leaderThatWaitsForFour();

        keepSilent(leader);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(new Effect.RejectChange(8, new ChangeRejection.NotCaughtUp(FOUR)));
        assertThat(leader.raft().membership().learners()).isEqualTo(ids(FOUR));
        change(leader, new MembershipChange.RemoveLearners(ids(FOUR)));
        assertThat(leader.raft().membership().retired()).isEqualTo(ids(FOUR));
    }

    @Test
    void stayLearnersWhenTheyCatchUpAfterTheyWereAbandoned() {
        var leader = leaderThatWaitsForFour();
        keepSilent(leader);

        respond(leader, FOUR, 3);
        leader.propose(1);
        leader.receive(TWO, new Appended(2, 4, leader.now()));

        assertThat(leader.raft().commitIndex()).isEqualTo(4);
        assertThat(leader.raft().membership().isVoter(FOUR)).isFalse();
        assertThat(leader.done(Effect.ChangeDone.class)).isEmpty();
    }

    @Test
    void stayLearnersWhileLeadershipIsTransferred() {
        var leader = leader();
        change(leader, new AddLearners(at(FOUR), true));
        leader.receive(TWO, new Appended(2, 3, leader.now()));
        leader.forget();

        leader.step(new Event.TransferRequested(6, THREE));
        respond(leader, FOUR, 3);

        assertThat(configured(leader)).isEmpty();
    }

    /// They may be slow, and have much to receive.
    @Test
    void areWaitedForAsLongAsTheyRespond() {
        var leader = leaderThatWaitsForFour();

        for (var passed = 0L; passed <= 20 * TIMING.electionMaxNanos(); passed += 500) {
            leader.pass(500);
            leader.receive(TWO, new Message.HeartbeatResponse(2, 3, leader.now()));
            leader.receive(FOUR, new Message.HeartbeatResponse(2, 1, leader.now()));
        }

        assertThat(leader.done(Effect.RejectChange.class)).isEmpty();
    }

    @Test
    void areWaitedForByOneChangeAtATime() {
        var leader = leaderThatWaitsForFour();

        change(leader, new MembershipChange.AddVoters(at(FIVE)));

        assertThat(leader.done(Effect.RejectChange.class).getFirst().reason())
                .isEqualTo(new ChangeRejection.InProgress(new EntryId(2, 3)));
    }
}
