package io.balsa.client.admin;

import java.time.Duration;
import java.util.Optional;

/// The leader's view of another member's replication progress.
///
/// @param matchedIndex the highest index known to match the leader's log
/// @param lastContact the time since its last response; empty if it has never responded
public record Follower(long matchedIndex, Phase phase, Optional<Duration> lastContact) {
    /// What the leader sends to it.
    public enum Phase {
        /// The leader is probing for the last entry that both logs share.
        PROBING,
        REPLICATING,
        /// It is receiving a snapshot, because the entries that it needs have been purged.
        SNAPSHOT,
        /// It lost entries that it had acknowledged. The leader ignores it until an operator
        /// readmits it.
        ISOLATED,
        /// A phase of a newer server.
        UNKNOWN
    }
}
