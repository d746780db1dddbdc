package io.balsa.raft.testkit.simulation;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;

import org.jspecify.annotations.Nullable;

/// The membership as an operator sees it on one member. It may be stale.
record OperatorView<R>(SimulatedMember<R> member, Membership membership, EntryId membershipId) {
    /// The state of `first`, or else of `second`; null if neither runs.
    static <R> @Nullable OperatorView<R> of(
            @Nullable SimulatedMember<R> first, SimulatedMember<R> second) {
        var member = first == null ? second : first;
        if (!member.isUp()) {
            return null;
        }
        var history = member.memberships();
        return new OperatorView<>(member, history.latest(), history.latestId());
    }
}
