package io.balsa.raft.core;

/// What a leader knows of one follower.
///
/// @param matchedIndex it has the leader's log up to here
/// @param inFlightMessages messages with entries that are in flight to it
/// @param inFlightBytes payload bytes that are in flight to it
/// @param heardAt when the leader sent the latest message that the follower has answered, by the
///   leader's clock; [Message#NO_STAMP] before the first answer
/// @param counts does the follower count towards majorities? Not before its first answer, and not
///   while it is unproven or isolated
/// @param disk whether its disk accepts writes, according to its last answer
public record FollowerProgress(
        long matchedIndex,
        Phase phase,
        int inFlightMessages,
        long inFlightBytes,
        long heardAt,
        boolean counts,
        DiskState disk) {
    /// How the leader replicates to this follower.
    public enum Phase {
        /// The leader sends one message at a time to find where both logs agree.
        PROBING,
        /// The leader sends entries without waiting for answers.
        REPLICATING,
        /// The follower needs purged entries, and gets a snapshot instead.
        SNAPSHOT,
        /// The follower lost acknowledged entries. It gets nothing and does not count.
        ISOLATED
    }
}
