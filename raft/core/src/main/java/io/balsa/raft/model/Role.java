package io.balsa.raft.model;

import org.jspecify.annotations.Nullable;

/// The role of a member in its current term.
public sealed interface Role {
    /// Follows `leader`, or waits for one.
    record Follower(@Nullable MemberId leader) implements Role {}

    /// Collects pre-votes.
    record PreCandidate() implements Role {}

    /// Collects votes.
    record Candidate() implements Role {}

    /// Leads the group.
    record Leader() implements Role {}
}
