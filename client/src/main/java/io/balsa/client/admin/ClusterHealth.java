package io.balsa.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The health of a cluster, as the cluster computes it.
///
/// @param failuresTolerated how many more voters can fail before it loses its quorum
/// @param problems the most severe first
/// @param computedBy the id of the member that computed it
/// @param leader the id of the leader; 0 if there is none
/// @param backup empty unless there is a continuous backup that was verified to be restorable
public record ClusterHealth(
        Status status,
        int failuresTolerated,
        List<Problem> problems,
        long computedBy,
        long leader,
        long term,
        long quotaUsedBytes,
        long quotaBytes,
        Optional<Backup> backup) {
    public ClusterHealth {
        problems = List.copyOf(problems);
    }

    /// The verdict.
    public enum Status {
        HEALTHY,
        /// The cluster serves all requests, but has problems.
        DEGRADED,
        /// The cluster does not accept writes.
        UNAVAILABLE,
        /// A status of a newer server.
        UNKNOWN
    }

    /// Something that needs an operator's attention.
    ///
    /// @param kind such as `MEMBER_UNREACHABLE`; `UNRECOGNIZED` for a kind of a newer server
    /// @param member the id of the member that has it; 0 if it is the whole cluster's
    /// @param description what is wrong, as an English sentence
    /// @param remedy what to do about it
    public record Problem(String kind, long member, String description, String remedy) {}

    /// The latest state of the continuous backup that was verified to be restorable.
    ///
    /// @param age how far it is behind
    /// @param checked all that it needs was read back, intact, at this time or later
    /// @param timeline the directory of this cluster's objects
    public record Backup(long revision, Duration age, Instant checked, String timeline) {}

    /// Whether the leader computed it. Otherwise it is the view of one member, and the others may
    /// have a quorum without that member.
    public boolean isFromLeader() {
        return computedBy == leader;
    }
}
