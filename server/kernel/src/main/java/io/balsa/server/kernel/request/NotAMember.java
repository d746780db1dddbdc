package io.balsa.server.kernel.request;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

/// The errors of a member that is not part of a cluster. Retrying does not help, so they tell the
/// client what to do.
public final class NotAMember {
    private static final String NO_CLUSTER =
            "this member is not part of a cluster yet: bootstrap one (init),"
                    + " or add it to an existing cluster as a learner";

    private static final String REMOVED =
            "this member was removed from its cluster: use another member";

    private NotAMember() {}

    /// Why a member in this state can never serve a write, a linearizable read or a membership
    /// change; null if it may be able to.
    ///
    /// A member that knows a leader or any membership is in the process of joining. A removed
    /// leader keeps serving until it has transferred leadership.
    public static @Nullable String rejectionReason(RaftState state) {
        return switch (state.membershipStatus()) {
            case NOT_A_MEMBER ->
                    state.leader() == null && state.membership().isEmpty() ? NO_CLUSTER : null;
            case REMOVED -> isRemoved(state) ? REMOVED : null;
            case VOTER, LEARNER -> null;
        };
    }

    /// Whether this member has never been in contact with a cluster.
    ///
    /// @param recovered its ballot at startup
    public static boolean isBlank(RaftState state, Ballot recovered) {
        var ownTerm = isOfBootstrap(recovered, state.member()) ? recovered.term() : 0;
        return NO_CLUSTER.equals(rejectionReason(state)) && state.term() == ownTerm;
    }

    /// Whether this member has at most the entry of its own bootstrap. False if it has quarantined
    /// a corrupt log: it is then repairing.
    public static boolean hasNoData(RaftState state) {
        return state.lastEntry().index() <= 1 && state.logTrust() == LogTrust.UNPROVEN;
    }

    /// Whether a member without entries may have this ballot only from its own bootstrap, which
    /// stores the ballot first. Term 1 never has a leader.
    public static boolean isOfBootstrap(Ballot ballot, MemberId self) {
        return ballot.unproven()
                && !ballot.repairing()
                && (ballot.term() <= 1 || self.equals(ballot.votedFor()));
    }

    /// Whether this member was removed and is not the leader anymore.
    public static boolean isRemoved(RaftState state) {
        return state.membershipStatus() == MembershipStatus.REMOVED
                && !(state.role() instanceof Role.Leader);
    }

    /// Returns `failure`, with a message that says what to do if this member is not part of a
    /// cluster.
    public static RequestFailure explain(
            RequestFailure failure, MembershipStatus membershipStatus) {
        if (failure.reason() != Reason.NO_LEADER && failure.reason() != Reason.TIMED_OUT) {
            return failure;
        }
        return switch (membershipStatus) {
            case NOT_A_MEMBER -> failure.withMessage(NO_CLUSTER);
            case REMOVED -> failure.withMessage(REMOVED);
            case VOTER, LEARNER -> failure;
        };
    }
}
