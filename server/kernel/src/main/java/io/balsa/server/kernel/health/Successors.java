package io.balsa.server.kernel.health;

import io.balsa.raft.GroupMembership;
import io.balsa.raft.model.MemberId;
import io.balsa.wire.v1.ClusterHealth.Member.State;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;

/// Which member should lead after this one, by what this leader knows at one time. Immutable.
public final class Successors {
    private final ClusterView view;

    Successors(ClusterView view) {
        this.view = view;
    }

    /// The priority of a member as leader; -1 if it has not reported recently, or is slow.
    public int priorityOf(MemberId member) {
        var isSlow =
                view.slowDisk(member) != null
                        || view.slowResponses(member) != null
                        || !view.trouble(member).isEmpty();
        return view.hasReported(member) && !isSlow ? view.report(member).getPriority() : -1;
    }

    /// Whether the member is still warming up, and this leader is not.
    public boolean isColder(MemberId member) {
        return !isWarm(member) && isWarm(view.state().member());
    }

    private boolean isWarm(MemberId member) {
        return !view.report(member).getIsWarmingUp();
    }

    /// Orders members from the worst successor to the best: by priority, then by warmth, and then
    /// by their logs. A disk that has just begun to hang shows only in a shorter log.
    public Comparator<MemberId> preference() {
        return merit().thenComparingLong(member -> {
            var follower = view.state().followers().get(member);
            return follower == null ? 0 : follower.matchedIndex();
        });
    }

    private Comparator<MemberId> merit() {
        return Comparator.comparingInt(this::priorityOf).thenComparing(this::isWarm);
    }

    /// Transfers leadership to the best healthy voter now. Among equals, the Raft core chooses,
    /// because it knows their logs best.
    public CompletableFuture<Void> transfer(GroupMembership membership) {
        var best = best();
        return best == null
                ? membership.transferLeadershipIfLeader()
                : membership.transferLeadership(best);
    }

    /// Null if no healthy voter is better than another.
    private @Nullable MemberId best() {
        var state = view.state();
        var healthy =
                state.membership().voters().stream()
                        .filter(voter ->
                                !voter.equals(state.member()) && view.stateOf(voter) == State.UP)
                        .toList();
        var areEqual =
                healthy.stream().allMatch(each -> merit().compare(each, healthy.getFirst()) == 0);
        return areEqual ? null : Collections.max(healthy, preference());
    }
}
