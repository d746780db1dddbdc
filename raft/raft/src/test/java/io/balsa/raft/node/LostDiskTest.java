package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Checks members with logs in memory, which lose their disk when they stop.
class LostDiskTest {
    @AutoClose private final LocalGroup group = LocalGroup.of(3);

    @Test
    void isolatesAMemberThatLostItsDiskUntilItIsReadmitted() {
        var leader = group.leader();
        var last = leader.propose(UTF_8.encode("x")).join().id().index();
        var lost = group.follower(leader.state().member());
        var id = lost.state().member();
        lost.await().applied(last, LocalGroup.LONG).join();
        leader.await()
                .until(
                        "acknowledged by the follower",
                        state -> matched(state, id) >= last,
                        LocalGroup.LONG)
                .join();

        lost.close();
        var blank = group.start(id.value(), null, new ThreadRuntime("blank"));
        leader.await()
                .until(
                        "isolated follower",
                        state -> progressOf(state, id).progress().phase() == Phase.ISOLATED,
                        LocalGroup.LONG)
                .join();
        blank.await()
                .until("isolated", state -> state.logTrust() == LogTrust.ISOLATED, LocalGroup.LONG)
                .join();
        assertThat(blank.state().lastEntry().index()).isZero();
        assertThat(leader.state().allVotersProven()).isFalse();
        var other = group.node(1 + 2 + 3 - leader.state().member().value() - id.value());
        other.membership().allowNextRevert(id, true).join();
        blank.await().applied(last, LocalGroup.LONG).join();
        leader.await().until("all count", RaftState::allVotersProven, LocalGroup.LONG).join();
        blank.await()
                .until("proven", state -> state.logTrust() == LogTrust.PROVEN, LocalGroup.LONG)
                .join();
    }

    private static long matched(RaftState state, MemberId member) {
        return progressOf(state, member).progress().matchedIndex();
    }

    private static FollowerStatus progressOf(RaftState state, MemberId member) {
        return requireNonNull(state.followers().get(member));
    }

    @Test
    void rejectsAnInapplicableReadmission() {
        var leader = group.leader();
        var follower = group.follower(leader.state().member());

        for (var member : List.of(leader, follower)) {
            for (var id : List.of(leader.state().member(), MemberId.of(9))) {
                assertRejected(
                        member.membership().allowNextRevert(id, true),
                        ChangeRejection.UnknownMember.class);
            }
        }
    }

    @Test
    void trustsItsLogWhenAnOperatorVouchesForIt() {
        var blank = group.start(4, null, new ThreadRuntime("blank"));

        blank.membership().vouchForThisMember().join();

        assertThat(blank.state().logTrust()).isEqualTo(LogTrust.PROVEN);
    }

    private static void assertRejected(
            CompletableFuture<Void> response, Class<? extends ChangeRejection> reason) {
        assertThatThrownBy(response::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        RaftException.ChangeRejected.class,
                        rejected -> assertThat(rejected.reason()).isInstanceOf(reason));
    }
}
