package io.balsa.server.service.request;

import io.balsa.raft.core.MembershipStatus;
import io.balsa.raft.core.Role;
import io.balsa.raft.node.RaftState;

import org.jspecify.annotations.Nullable;

/// The message for clients of a member that belongs to no group: waiting does not help, and this is
/// what to do.
public final class NotAMember {
    private static final String NO_GROUP =
            "this member belongs to no group yet: found one with it (init), or have the leader of a"
                    + " group add it as a learner";

    private static final String REMOVED =
            "this member was removed from its group: ask another member";

    private NotAMember() {}

    /// Why a member in this state can never answer a write, a linearizable read or a change of the
    /// group; null if it may be able to.
    ///
    /// A member that knows a leader or any membership is just joining a group. A removed leader
    /// continues until it has handed over.
    public static @Nullable String obstacle(RaftState state) {
        return switch (state.membershipStatus()) {
            case NOT_A_MEMBER ->
                    state.leader() == null && state.membership().isEmpty() ? NO_GROUP : null;
            case REMOVED -> isOut(state) ? REMOVED : null;
            case VOTER, LEARNER -> null;
        };
    }

    /// Has this member never heard of a cluster?
    public static boolean isBlank(RaftState state) {
        return NO_GROUP.equals(obstacle(state)) && state.term() == 0;
    }

    /// Was this member removed, and leads no more?
    public static boolean isOut(RaftState state) {
        return state.membershipStatus() == MembershipStatus.REMOVED
                && !(state.role() instanceof Role.Leader);
    }

    /// The same failure. If this member belongs to no group, the message says what to do.
    public static RequestFailure explain(
            RequestFailure failure, MembershipStatus membershipStatus) {
        if (failure.category() != FailureCategory.NO_LEADER
                && failure.category() != FailureCategory.TIMED_OUT) {
            return failure;
        }
        return switch (membershipStatus) {
            case NOT_A_MEMBER -> failure.withMessage(NO_GROUP);
            case REMOVED -> failure.withMessage(REMOVED);
            case VOTER, LEARNER -> failure;
        };
    }
}
