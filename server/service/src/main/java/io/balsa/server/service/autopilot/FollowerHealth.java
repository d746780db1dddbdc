package io.balsa.server.service.autopilot;

import io.balsa.raft.core.DiskState;
import io.balsa.raft.core.FollowerProgress.Phase;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.RaftState;

import java.util.HashMap;
import java.util.Map;

/// For how long a leader has seen each follower healthy, or not heard from it.
///
/// Time is counted in polls, and from the start of the term. So neither a pause of this process nor
/// an election is held against a follower. Only [#responds] and [#isHealthy] are thread-safe.
final class FollowerHealth {
    private final long responseNanosMax;
    private final Map<MemberId, Long> healthyNanos = new HashMap<>();
    private final Map<MemberId, Long> silentNanos = new HashMap<>();
    private long term;

    /// @param responseNanosMax a follower that has not responded for longer is silent
    FollowerHealth(long responseNanosMax) {
        this.responseNanosMax = responseNanosMax;
    }

    /// @param periodNanos the time between two calls
    void poll(RaftState state, long periodNanos) {
        var followers = state.followers();
        if (state.term() != term) {
            term = state.term();
            healthyNanos.clear();
            silentNanos.clear();
        }
        healthyNanos.keySet().removeIf(id -> !isHealthy(state, id));
        silentNanos.keySet().removeIf(id -> !followers.containsKey(id) || responds(state, id));
        for (var id : followers.keySet()) {
            if (isHealthy(state, id)) {
                healthyNanos.merge(id, periodNanos, Long::sum);
            } else if (!responds(state, id)) {
                silentNanos.merge(id, periodNanos, Long::sum);
            }
        }
    }

    /// Whether `member` is this one, or a follower that has responded recently.
    boolean responds(RaftState state, MemberId member) {
        var follower = state.followers().get(member);
        return member.equals(state.member())
                || (follower != null && follower.contactAgeNanos() <= responseNanosMax);
    }

    boolean isHealthy(RaftState state, MemberId member) {
        var follower = state.followers().get(member);
        return follower != null
                && responds(state, member)
                && follower.progress().counts()
                && follower.progress().phase() == Phase.REPLICATING
                && follower.progress().disk() == DiskState.WRITABLE;
    }

    /// 0 if it was not healthy at the last poll.
    long healthyNanos(MemberId member) {
        return healthyNanos.getOrDefault(member, 0L);
    }

    /// 0 if it responds.
    long silentNanos(RaftState state, MemberId member) {
        return state.term() != term || responds(state, member)
                ? 0
                : silentNanos.getOrDefault(member, 0L);
    }
}
