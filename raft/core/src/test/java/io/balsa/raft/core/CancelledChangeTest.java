package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FIVE;
import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leaderThatWaitsForFour;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddVoters;
import io.balsa.raft.model.MembershipChange.RemoveLearners;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Checks that a change that waits for a learner is cancelled when the learner is removed. A
/// rejected removal does not cancel it.
class CancelledChangeTest {
    private static final EntryId LEARNED = new EntryId(2, 3);

    private static void remove(
            LoneMember leader, SortedSet<MemberId> learners, @Nullable EntryId expected) {
        var what = new RemoveLearners(learners);
        leader.step(new Event.MembershipChangeRequested(9, what, expected));
    }

    private static Effect.RejectChange rejected(long change, ChangeRejection reason) {
        return new Effect.RejectChange(change, reason);
    }

    private static void assertThatTheChangeContinues(LoneMember leader) {
        assertThat(leader.raft().membership().learners()).isEqualTo(ids(FOUR));
        respond(leader, FOUR, 3);
        assertThat(leader.raft().membership().voterSets().getLast()).contains(FOUR);
    }

    @Test
    void endsWithTheRemovalOfItsLearner() {
        var leader = leaderThatWaitsForFour();

        remove(leader, ids(FOUR), LEARNED);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(8, new ChangeRejection.CancelledByRemoval(FOUR)));
        assertThat(leader.raft().membership().retired()).containsExactly(FOUR);
        leader.receive(TWO, new Message.Appended(2, 4, leader.now() + 100));
        assertThat(leader.done(Effect.ChangeDone.class))
                .extracting(Effect.ChangeDone::change)
                .containsExactly(9L);
    }

    @Test
    void endsWithARemovalInABatch() {
        var leader = leaderThatWaitsForFour();
        var removal =
                new MembershipChange.Batch(
                        List.of(
                                new MembershipChange.RemoveVoters(new TreeSet<>(), false),
                                new RemoveLearners(ids(FOUR))));

        leader.step(
                new Event.MembershipChangeRequested(
                        9, new MembershipChange.Immediate(removal), LEARNED));

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(8, new ChangeRejection.CancelledByRemoval(FOUR)));
        assertThat(leader.raft().membership().retired()).containsExactly(FOUR);
    }

    @Test
    void outlivesTheRemovalOfAnotherLearner() {
        var leader = ExampleGroups.leaderWith(FIVE);
        change(leader, new AddVoters(at(FOUR)));
        leader.receive(TWO, new Message.Appended(2, 4, leader.now() + 50));
        leader.forget();

        remove(leader, ids(FIVE), null);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(9, new ChangeRejection.InProgress(new EntryId(2, 4))));
    }

    @Test
    void outlivesARemovalThatIsMeantForAnotherMembership() {
        var leader = leaderThatWaitsForFour();

        remove(leader, ids(FOUR), new EntryId(1, 1));

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(9, new ChangeRejection.MembershipMismatch(LEARNED)));
        assertThatTheChangeContinues(leader);
    }

    @Test
    void outlivesAnInvalidRemoval() {
        var leader = leaderThatWaitsForFour();

        remove(leader, ids(FOUR, FIVE), null);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(9, new ChangeRejection.UnknownMember(FIVE)));
        assertThatTheChangeContinues(leader);
    }

    @Test
    void outlivesARemovalWhileLeadershipIsTransferred() {
        var leader = leaderThatWaitsForFour();
        leader.step(new Event.TransferRequested(6, TWO));

        remove(leader, ids(FOUR), null);

        assertThat(leader.done(Effect.RejectChange.class))
                .containsExactly(rejected(9, new ChangeRejection.Transferring(TWO)));
        assertThat(leader.raft().membership().learners()).isEqualTo(ids(FOUR));
    }
}
