package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Checks that a change which a follower forwards to the leader is made once, and that its caller
/// gets the correct outcome, whichever messages are lost.
class ForwardedChangesTest {
    private static final MemberId THREE = MemberId.of(3);
    private static final MemberId NEW = MemberId.of(5);

    @AutoClose private final ManualClockGroup group = new ManualClockGroup(3, 4);

    private CompletableFuture<MembershipEntry> move(int via, String address) {
        var response = group.node(via).membership().move(THREE, address);
        group.run();
        return response;
    }

    private static @Nullable String address(CompletableFuture<MembershipEntry> moved) {
        return moved.resultNow().membership().addresses().get(THREE);
    }

    private void passAnElectionTimeout() {
        group.pass(ManualClockGroup.TIMING.electionMaxNanos());
    }

    @Test
    void areMadeForVotersAndLearners() {
        assertThat(address(move(2, "second"))).isEqualTo("second");
        assertThat(address(move(4, "fourth"))).isEqualTo("fourth");
    }

    @Test
    void areRejectedWithTheReasonOfTheLeader() {
        var outsider = new TreeSet<>(List.of(MemberId.of(9)));
        var promoted = group.node(2).membership().change(new MembershipChange.Promote(outsider));
        group.run();

        assertThat(promoted.exceptionNow())
                .isInstanceOfSatisfying(
                        RaftException.ChangeRejected.class,
                        rejected ->
                                assertThat(rejected.reason())
                                        .isEqualTo(
                                                new ChangeRejection.UnknownMember(MemberId.of(9))));
    }

    @Test
    void areRetriedWhenTheRequestWasLost() {
        group.lose(message -> message instanceof PeerMessage.ChangeRequest);
        var moved = move(2, "second");
        assertThat(moved).isNotDone();

        group.lose(_ -> false);
        passAnElectionTimeout();

        assertThat(address(moved)).isEqualTo("second");
    }

    /// The leader has made the change, and a caller has changed the same thing since.
    @Test
    void areMadeOnceWhenTheResponseWasLost() {
        group.lose(message -> message instanceof PeerMessage.ChangeResponse);
        var moved = move(2, "second");
        assertThat(address(move(1, "first"))).isEqualTo("first");
        assertThat(moved).isNotDone();

        group.lose(_ -> false);
        passAnElectionTimeout();

        assertThat(address(moved)).isEqualTo("second");
        assertThat(group.node(1).state().membership().addresses()).containsEntry(THREE, "first");
    }

    /// The new member never starts, so the leader waits for it, and then gives up.
    @Test
    void mayTakeAsLongAsAtTheLeader() {
        var voter = new TreeMap<>(Map.of(NEW, "nowhere"));
        var added = group.node(2).membership().change(new MembershipChange.AddVoters(voter));
        for (var i = 0; i < 12; i++) {
            passAnElectionTimeout();
        }

        assertThat(added.exceptionNow())
                .isInstanceOfSatisfying(
                        RaftException.ChangeRejected.class,
                        rejected ->
                                assertThat(rejected.reason())
                                        .isEqualTo(new ChangeRejection.NotCaughtUp(NEW)));
    }

    @Test
    void mayHaveBeenAppliedWhenTheLeaderIsLost() {
        group.lose(message -> message instanceof PeerMessage.ChangeResponse);
        var moved = move(2, "second");
        group.cut(1);
        for (var i = 0; i < 4; i++) {
            passAnElectionTimeout();
        }

        assertThat(moved.exceptionNow())
                .isInstanceOfSatisfying(
                        RaftException.OutcomeUnknown.class,
                        unknown -> assertThat(unknown.mayHaveBeenApplied()).isTrue());
        assertThat(group.node(2).state().membership().addresses()).containsEntry(THREE, "second");
    }

    @Test
    void completeWhenTheyRemoveTheLeader() {
        var leader = new TreeSet<>(List.of(MemberId.of(1)));
        var removed =
                group.node(2).membership().change(new MembershipChange.RemoveVoters(leader, false));
        group.run();
        passAnElectionTimeout();

        assertThat(removed.resultNow().membership().retired()).containsExactlyElementsOf(leader);
        assertThat(group.leaderOtherThan(1)).isNotZero();
    }

    @Test
    void completeWhenTheyRemoveTheMemberThatForwardsThem() {
        var self = new TreeSet<>(List.of(MemberId.of(2)));
        var removed =
                group.node(2).membership().change(new MembershipChange.RemoveVoters(self, false));
        group.run();
        passAnElectionTimeout();

        assertThat(removed.resultNow().membership().retired()).containsExactlyElementsOf(self);
    }

    @Test
    void completeWhenLeadershipWasTransferredAndTheResponseWasLost() {
        group.lose(message -> message instanceof PeerMessage.ChangeResponse);
        var transferred = group.node(2).membership().transferLeadership(THREE);
        group.run();
        assertThat(group.leaderOtherThan(1)).isEqualTo(3);
        assertThat(transferred).isNotDone();

        group.lose(_ -> false);
        passAnElectionTimeout();

        assertThat(transferred).isCompleted();
    }

    @Test
    void failWhenTheMemberThatForwardsThemStops() {
        group.lose(message -> message instanceof PeerMessage.ChangeRequest);
        var moved = move(2, "second");

        group.node(2).close();
        group.run();

        assertThat(moved.exceptionNow()).isInstanceOf(RaftException.Stopped.class);
    }
}
