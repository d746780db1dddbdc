package io.balsa.client.admin;

import java.util.Optional;

/// A member's view of itself and its cluster.
///
/// @param leader empty while it knows none
/// @param isReady whether it can serve a linearizable read now
/// @param lastEntry the last entry of its log
/// @param snapshot the last entry in its latest snapshot
/// @param purged the last entry that was purged from its log
/// @param version the version of Balsa that it runs
public record MemberStatus(
        MemberAddress self,
        String cluster,
        Role role,
        long term,
        Optional<MemberAddress> leader,
        boolean isReady,
        EntryId lastEntry,
        long commitIndex,
        long appliedIndex,
        EntryId snapshot,
        EntryId purged,
        Membership membership,
        String version,
        DiskState disk) {
    /// A member's role in Raft.
    public enum Role {
        FOLLOWER,
        /// It is running a pre-vote.
        PRE_CANDIDATE,
        CANDIDATE,
        LEADER,
        /// It receives the log but does not vote.
        LEARNER,
        /// It is waiting to be added to a cluster, or for [AsyncAdmin#init].
        NOT_A_MEMBER,
        REMOVED,
        /// A role of a newer server.
        UNKNOWN
    }

    /// Whether a member's disk accepts writes.
    public enum DiskState {
        WRITABLE,
        FULL,
        /// A write has been pending for longer than an election timeout.
        STALLED,
        /// A state of a newer server.
        UNKNOWN
    }

    public boolean hasLeader() {
        return leader.isPresent();
    }

    /// The id of the leader; 0 while it knows none.
    public long leaderId() {
        return leader.map(MemberAddress::id).orElse(0L);
    }
}
