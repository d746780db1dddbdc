package io.balsa.raft.model;

/// A leader's view of one follower.
///
/// @param matchedIndex the follower has the leader's log up to this index
/// @param inFlightMessages messages with entries that are in flight to it
/// @param inFlightBytes payload bytes that are in flight to it
/// @param heardAt when the leader sent the latest message that the follower has responded to, on
///   the leader's clock; `Message#NO_STAMP` before the first response
/// @param counts whether the follower counts towards quorums: not before its first response, and
///   not while it is unproven or isolated
/// @param disk whether its disk accepts writes, according to its last response
/// @param applies whether its state machine keeps up, according to its last response
/// @param priority its priority as leader, according to its last response
public record FollowerProgress(
        long matchedIndex,
        Phase phase,
        int inFlightMessages,
        long inFlightBytes,
        long heardAt,
        boolean counts,
        DiskState disk,
        boolean applies,
        int priority) {
    /// Whether it could take over as leader now, if it is a voter and responds.
    public boolean canLead() {
        return counts && applies && phase == Phase.REPLICATING && disk == DiskState.WRITABLE;
    }

    /// How the leader replicates to this follower.
    public enum Phase {
        /// The leader sends one message at a time to find where both logs agree.
        PROBING,
        /// The leader pipelines entries without waiting for responses.
        REPLICATING,
        /// The follower needs purged entries, and gets a snapshot instead.
        SNAPSHOT,
        /// The follower lost acknowledged entries. It is sent nothing and counts towards no quorum.
        ISOLATED
    }
}
