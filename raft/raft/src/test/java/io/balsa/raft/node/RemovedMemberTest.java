package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipStatus;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Checks members that were removed from their group: three voters and a learner, with a clock that
/// the test controls.
class RemovedMemberTest {
    private static final int LEARNER = 4;

    @AutoClose private final ManualClockGroup group = new ManualClockGroup(3, LEARNER);

    @Test
    void learnsOfItsRemovalWhenItReturnsAsVoterOrLearner() {
        group.cut(3, LEARNER);
        remove(new MembershipChange.RemoveVoters(just(3), false));
        remove(new MembershipChange.RemoveLearners(just(LEARNER)));
        group.pass(4 * ManualClockGroup.TIMING.electionMaxNanos());
        assertThat(membershipStatus(3)).isEqualTo(MembershipStatus.VOTER);
        assertThat(membershipStatus(LEARNER)).isEqualTo(MembershipStatus.LEARNER);
        var term = group.node(1).state().term();

        group.reconnect(3, LEARNER);
        group.pass(2 * ManualClockGroup.TIMING.electionMaxNanos());

        assertThat(membershipStatus(3)).isEqualTo(MembershipStatus.REMOVED);
        assertThat(membershipStatus(LEARNER)).isEqualTo(MembershipStatus.REMOVED);
        assertThat(group.node(1).state().term()).isEqualTo(term);
    }

    @Test
    void rejectsRequestsImmediately() {
        remove(new MembershipChange.RemoveVoters(just(3), false));
        group.pass(2 * ManualClockGroup.TIMING.heartbeatNanos());
        assertThat(membershipStatus(3)).isEqualTo(MembershipStatus.REMOVED);

        var command = UTF_8.encode("lost");
        assertRejected(group.node(3).propose(command));
        group.node(3).proposeAll(List.of(command, command)).forEach(this::assertRejected);
        assertRejected(group.read(3, Consistency.LINEARIZABLE));
        assertRejected(group.read(3, Consistency.LEASE));
        assertThat(group.read(3, Consistency.LOCAL)).isCompleted();
    }

    /// The member that it contacts only responds that it was removed.
    @Test
    void doesNotWaitForReadsRequestedBeforeItLearnedOfItsRemoval() {
        group.cut(LEARNER);
        remove(new MembershipChange.RemoveLearners(just(LEARNER)));
        var read = group.leaseRead(LEARNER);
        group.pass(4 * ManualClockGroup.TIMING.electionMaxNanos());
        assertThat(read).isNotDone();

        group.reconnect(LEARNER);
        group.pass(2 * ManualClockGroup.TIMING.heartbeatNanos());

        assertThat(read.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
        assertThat(membershipStatus(LEARNER)).isEqualTo(MembershipStatus.REMOVED);
    }

    private void assertRejected(CompletableFuture<?> response) {
        group.run();
        assertThat(response.exceptionNow())
                .isInstanceOf(RaftException.NoLeader.class)
                .hasMessage("this member was removed from its group: try another member")
                .extracting(failure -> ((RaftException) failure).mayHaveBeenApplied())
                .isEqualTo(false);
    }

    private void remove(MembershipChange change) {
        var done = group.node(1).membership().change(change);
        group.run();
        done.join();
    }

    private static SortedSet<MemberId> just(long member) {
        var members = new TreeSet<MemberId>();
        members.add(MemberId.of(member));
        return members;
    }

    private MembershipStatus membershipStatus(int member) {
        return group.node(member).state().membershipStatus();
    }
}
