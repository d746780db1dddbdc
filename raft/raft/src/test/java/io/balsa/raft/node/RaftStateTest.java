package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.Test;

import java.util.TreeSet;

class RaftStateTest {
    private final ManualRuntime runtime = new ManualRuntime();

    @Test
    void reportsWhatALeaderKnowsOfItsFollowers() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var last = leader.propose(UTF_8.encode("x")).join().id().index();
            var others = new TreeSet<>(LocalGroup.voters(3).voters());
            others.remove(leader.state().member());

            var state =
                    leader.await()
                            .until(
                                    "all followers to have everything",
                                    seen ->
                                            seen.followers().keySet().equals(others)
                                                    && seen.followers().values().stream()
                                                            .allMatch(f -> isIn(f, last)),
                                    LocalGroup.LONG)
                            .join();

            for (var follower : state.followers().values()) {
                assertThat(follower.contactAgeNanos()).isLessThan(LocalGroup.LONG.toNanos());
            }
            assertThat(group.follower().state().followers()).isEmpty();
        }
    }

    /// The leader may probe a slow follower again in between.
    private static boolean isIn(FollowerStatus follower, long last) {
        return follower.matchedIndex() >= last
                && follower.progress().phase() == FollowerProgress.Phase.REPLICATING;
    }

    @Test
    void reportsAFollowerThatHasNeverResponded() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var silent = MemberId.of(4);
            leader.membership().addLearner(silent, "nowhere", false).join();

            var state =
                    leader.await()
                            .until(
                                    "the new follower",
                                    seen -> seen.followers().containsKey(silent),
                                    LocalGroup.LONG)
                            .join();
            var follower = requireNonNull(state.followers().get(silent));
            assertThat(follower.contactAgeNanos()).isEqualTo(Long.MAX_VALUE);
            assertThat(follower.progress().phase()).isEqualTo(FollowerProgress.Phase.PROBING);
        }
    }

    @Test
    void leaderContactAgeGrowsWithoutHeartbeats() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var follower = group.follower();
            var lost = requireNonNull(leader.state().member());
            group.network().cut(lost);
            var state =
                    follower.await()
                            .until(
                                    "no leader",
                                    seen -> !lost.equals(seen.leader()),
                                    LocalGroup.LONG)
                            .join();

            assertThat(state.leaderContactAgeNanos()).isPositive();
        }
    }

    @Test
    void reportsTheLogPositions() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            assertThat(node.state().leaderContactAgeNanos()).isEqualTo(Long.MAX_VALUE);
            runtime.run();
            runtime.hold("disk");
            var _ = node.propose(UTF_8.encode("x"));
            runtime.run();
            assertThat(node.state().log())
                    .extracting(LogState::durableIndex, LogState::commitIndex)
                    .containsExactly(2L, 2L);
            assertThat(node.state().lastEntry().index()).isEqualTo(3);
            runtime.release();
            runtime.run();

            assertThat(node.state().log().durableIndex()).isEqualTo(3);
            assertThat(node.state().leader()).isEqualTo(MemberId.of(1));
            assertThat(node.state().leaderContactAgeNanos()).isZero();
        }
    }
}
