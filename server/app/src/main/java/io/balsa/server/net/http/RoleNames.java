package io.balsa.server.net.http;

import io.balsa.raft.core.MembershipStatus;
import io.balsa.raft.core.Role;
import io.balsa.raft.node.RaftState;

/// The name of a member's role in JSON.
public final class RoleNames {
    private RoleNames() {}

    /// A member without a vote is a learner, even if it belongs to no group yet.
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
