package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

/// The role of a member, with the state that only this role needs.
sealed interface RoleState permits FollowerState, CandidateState, LeaderState {
    Role role();

    /// The leader of this term, if this member knows it.
    @Nullable MemberId leader();

    /// Leader stickiness: whether this member must reject vote requests because its leader may be
    /// alive (Raft thesis §4.2.3).
    boolean hasLiveLeader(long now);

    /// When this role must act, even if nothing else happens.
    long deadline();

    /// The role ends: completes all pending requests.
    void leave();
}
