package io.balsa.server.api.binding;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

/// The name of a member's role in JSON.
public final class RoleNames {
    private RoleNames() {}

    /// Any non-voter is reported as a learner, even if it is not in a cluster yet.
    public static String name(RaftState state) {
        if (state.membershipStatus() == MembershipStatus.REMOVED) {
            return "Removed";
        }
        if (state.membershipStatus() != MembershipStatus.VOTER) {
            return "Learner";
        }
        return switch (state.role()) {
            case Role.Follower _ -> "Follower";
            case Role.PreCandidate _ -> "PreCandidate";
            case Role.Candidate _ -> "Candidate";
            case Role.Leader _ -> "Leader";
        };
    }
}
