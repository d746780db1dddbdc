package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

class GroupMembershipTest {
    private static final MemberId NEW = MemberId.of(4);

    @AutoClose private final LocalGroup group = LocalGroup.of(3);

    @Test
    void bootstrapsAGroupOnceAndRejectsASecondAttempt() {
        try (var outsiders = LocalGroup.of(0)) {
            var node = outsiders.start(1, null, new ThreadRuntime("member-1"));
            var one = LocalGroup.voters(1);

            assertThat(node.state().membershipStatus()).isEqualTo(MembershipStatus.NOT_A_MEMBER);
            var begun = node.membership().bootstrap(one).join();
            assertThat(begun.membership()).isEqualTo(one);
            assertThat(begun.log().durableIndex()).isPositive();
            node.await().role(Role.Leader.class, LocalGroup.LONG).join();

            assertThat(reason(node.membership().bootstrap(one)))
                    .isEqualTo(new ChangeRejection.GroupExists(new EntryId(1, 1)));
        }
    }

    @Test
    void bootstrapsNoGroupWithoutItself() {
        try (var outsiders = LocalGroup.of(0)) {
            var node = outsiders.start(2, null, new ThreadRuntime("member-2"));

            assertThat(reason(node.membership().bootstrap(LocalGroup.voters(1))))
                    .isEqualTo(new ChangeRejection.NotAnInitialVoter(MemberId.of(2)));
            assertThat(node.state().membershipStatus()).isEqualTo(MembershipStatus.NOT_A_MEMBER);
            node.close();
            assertThat(node.membership().bootstrap(LocalGroup.voters(2)).exceptionNow())
                    .isInstanceOf(RaftException.Stopped.class);
        }
    }

    @Test
    void addsALearnerWaitsForItAndMakesItAVoter() {
        var leader = group.leader();
        for (var i = 0; i < 100; i++) {
            leader.propose(UTF_8.encode("x")).join();
        }
        var learner = group.start(4, null, new ThreadRuntime("member-4"));
        var added = leader.membership().addLearner(NEW, "in process too", false).join();
        assertThat(added.membership().learners()).containsExactly(NEW);

        leader.membership().awaitCaughtUp(NEW, 0, LocalGroup.LONG).join();
        assertThat(requireNonNull(leader.state().followers().get(NEW)).matchedIndex())
                .isGreaterThan(100);
        learner.await() // It acknowledges entries before it publishes its state.
                .until(
                        "a learner",
                        at -> at.membershipStatus() == MembershipStatus.LEARNER,
                        LocalGroup.LONG)
                .join();

        var promoted =
                leader.membership()
                        .change(new MembershipChange.Promote(members(4)), added.id())
                        .join();
        assertThat(promoted.membership().voters()).isEqualTo(members(1, 2, 3, 4));
        for (var id = 1; id <= 4; id++) {
            group.node(id).await().voters(members(1, 2, 3, 4), LocalGroup.LONG).join();
            assertThat(group.network().introducedTo(MemberId.of(id)))
                    .containsEntry(NEW, "in process too");
        }
        assertThat(learner.state().membershipStatus()).isEqualTo(MembershipStatus.VOTER);
        assertThat(learner.state().effective()).isEqualTo(promoted);
    }

    @Test
    void promotesALearnerAutomaticallyOnRequest() {
        var leader = group.leader();
        group.start(4, null, new ThreadRuntime("member-4"));
        leader.membership().addLearner(NEW, "in process too", true).join();

        assertThat(leader.await().voters(members(1, 2, 3, 4), LocalGroup.LONG))
                .succeedsWithin(LocalGroup.LONG);
    }

    @Test
    void notifiesAMemberThatItWasRemoved() {
        var removed = group.follower();
        var id = removed.state().member();
        group.leader()
                .membership()
                .change(new MembershipChange.RemoveVoters(new TreeSet<>(List.of(id)), false))
                .join();

        var state =
                removed.await()
                        .until(
                                "its removal",
                                seen -> seen.membershipStatus() == MembershipStatus.REMOVED,
                                LocalGroup.LONG)
                        .join();
        assertThat(state.role()).isInstanceOf(Role.Follower.class);
    }

    @Test
    void rejectsAChangeThatIsMeantForAnotherMembership() {
        var add =
                new MembershipChange.AddLearners(
                        LocalGroup.voters(5).addresses().tailMap(NEW), false);
        var rejected = group.leader().membership().change(add, new EntryId(1, 99));

        assertThat(reason(rejected))
                .isEqualTo(new ChangeRejection.MembershipMismatch(new EntryId(1, 1)));
        assertThat(rejected.exceptionNow()).hasMessageContaining("now that of entry 1/1");
    }

    @Test
    void acceptsChangesOnEveryMember() {
        var follower = group.follower();
        var id = follower.state().member();

        var added = follower.membership().addLearner(NEW, "in process too", false).join();
        assertThat(added.membership().learners()).containsExactly(NEW);
        follower.membership().transferLeadership(id).join();

        follower.await().role(Role.Leader.class, LocalGroup.LONG).join();
        assertThat(follower.state().effective()).isEqualTo(added);
    }

    @Test
    void namesTheLeaderAndItsAddressWhenAFollowerCannotTransfer() {
        var leader = group.leader().state().member();
        var rejected = group.follower().membership().transferLeadershipIfLeader();

        assertThat(reason(rejected)).isEqualTo(new ChangeRejection.NotLeader(leader));
        assertThat(rejected.exceptionNow())
                .hasMessageContaining("send the request to member " + leader + " at in process");
    }

    @Test
    void leavesTheLeaderAloneWhenAFollowerShutsDown() {
        var leader = group.leader();
        var term = leader.state().term();

        group.follower().shutdown(LocalGroup.LONG).join();

        leader.await().recovered(LocalGroup.LONG).join();
        assertThat(leader.state().term()).isEqualTo(term);
        assertThat(leader.state().role()).isInstanceOf(Role.Leader.class);
    }

    @Test
    void namesTheCauseOfEveryOtherRejection() {
        var membership = group.leader().membership();
        group.leader().membership().addLearner(NEW, "in process too", false).join();

        assertThat(
                        reason(
                                membership.change(
                                        new MembershipChange.RemoveVoters(
                                                members(1, 2, 3), false))))
                .isEqualTo(new ChangeRejection.EmptyMembership());
        assertThat(reason(membership.change(new MembershipChange.Promote(members(7)))))
                .isEqualTo(new ChangeRejection.UnknownMember(MemberId.of(7)));
        membership.change(new MembershipChange.RemoveLearners(members(4))).join();
        assertThat(reason(membership.addLearner(NEW, "somewhere", false)))
                .isEqualTo(new ChangeRejection.ReusedId(NEW));
        assertThat(reason(membership.transferLeadership(MemberId.of(9))))
                .isEqualTo(new ChangeRejection.NotAVoter(MemberId.of(9)));
    }

    /// An entry could not hold it.
    @Test
    void rejectsAnAddressOfExcessiveLength() {
        var leader = group.leader();
        var address = "x".repeat(70_000);

        for (var node : List.of(leader, group.follower())) {
            assertThatThrownBy(() -> node.membership().addLearner(NEW, address, false))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("bytes of an address");
        }
        assertThat(leader.membership().addLearner(NEW, "in process too", false))
                .succeedsWithin(LocalGroup.LONG);
    }

    @Test
    void transfersLeadershipToTheNamedMember() {
        var leader = group.leader();
        var next = group.follower();
        leader.membership().transferLeadership(next.state().member()).join();

        assertThat(leader.state().role()).isNotInstanceOf(Role.Leader.class);
        next.await().role(Role.Leader.class, LocalGroup.LONG).join();
    }

    @Test
    void transfersLeadershipBeforeItStops() {
        var leader = group.leader();
        var id = leader.state().member();
        var term = leader.state().term();
        leader.shutdown(LocalGroup.LONG).join();

        var next =
                group.follower(id)
                        .await()
                        .until(
                                "the next leader",
                                state -> state.leader() != null && !state.leader().equals(id),
                                LocalGroup.LONG)
                        .join();
        assertThat(next.term()).isEqualTo(term + 1);
        assertThat(leader.termination()).isCompleted();
    }

    @Test
    void waitsForATransferThatIsInProgressBeforeItStops() {
        try (var leased = new ManualClockGroup(3, 4)) {
            leased.cut(2);
            var transfer = leased.node(1).membership().transferLeadership(MemberId.of(2));
            var end = leased.node(1).shutdown(LocalGroup.LONG);
            leased.run();
            assertThat(transfer).isNotDone();
            assertThat(end).isNotDone();

            leased.reconnect(2);
            leased.pass(10 * ManualClockGroup.TIMING.heartbeatNanos());

            assertThat(transfer).isCompleted();
            assertThat(end).isCompleted();
            assertThat(leased.leaderOtherThan(1)).isEqualTo(2);
        }
    }

    @Test
    void stopsImmediatelyWhenNoOtherMemberCanLead() {
        var runtime = new ManualRuntime();
        try (var alone = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            assertThat(alone.node(1).state().role()).isInstanceOf(Role.Leader.class);

            var end = alone.node(1).shutdown(LocalGroup.LONG);
            runtime.run();

            assertThat(end).isCompleted();
        }
    }

    @Test
    void stopsAnywayWhenNoMemberTakesOver() {
        var leader = group.leader();
        group.network().cut(leader.state().member());

        assertThat(leader.shutdown(Duration.ofMillis(10))).succeedsWithin(LocalGroup.LONG);
    }

    @Test
    void campaignsWhenTriggered() {
        var term = group.leader().state().term();
        var other = group.follower();
        other.trigger().elect(false);

        assertThat(other.await().until("a new term", state -> state.term() > term, LocalGroup.LONG))
                .succeedsWithin(LocalGroup.LONG);
    }

    private static SortedSet<MemberId> members(long... ids) {
        var members = new TreeSet<MemberId>();
        for (var id : ids) {
            members.add(MemberId.of(id));
        }
        return members;
    }

    private static ChangeRejection reason(CompletableFuture<?> rejected) {
        assertThat(rejected).failsWithin(LocalGroup.LONG);
        return Stream.of(rejected.exceptionNow())
                .map(RaftException.ChangeRejected.class::cast)
                .map(RaftException.ChangeRejected::reason)
                .findFirst()
                .orElseThrow();
    }
}
