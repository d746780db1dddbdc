package io.balsa.client.admin;

import java.util.Optional;

/// A member's place in a [Membership].
///
/// @param isVoter whether it counts towards the quorum
/// @param isLearner also true for a voter that will be a learner when the current change is done
/// @param isPromotable whether it becomes a voter as soon as it has caught up
/// @param follower present only in the leader's status, for the other members
public record Member(
        MemberAddress address,
        boolean isVoter,
        boolean isLearner,
        boolean isPromotable,
        Optional<Follower> follower) {
    public long id() {
        return address.id();
    }
}
