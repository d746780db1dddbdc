package io.balsa.raft;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;

/// A point-in-time view of a member and of what it knows about its group.
///
/// @param group its group
/// @param member the member
/// @param membershipStatus its relation to the group
/// @param logTrust whether it counts toward quorums
/// @param disk whether its disk accepts writes
/// @param apply whether its state machine keeps up
/// @param role its role in `term`
/// @param leader the leader of `term`; null if unknown
/// @param log the positions in its log
/// @param effective the membership in effect: the latest in its log, committed or not. A change can
///   be made conditional on its entry
/// @param committed the latest committed membership
/// @param followers on a leader, the status of each follower; empty on other members
/// @param leaderContactAgeNanos the time in nanoseconds since it last heard from a leader or, as
///   leader, from a quorum; [Long#MAX_VALUE] for never
public record RaftState(
        GroupId group,
        MemberId member,
        MembershipStatus membershipStatus,
        LogTrust logTrust,
        DiskState disk,
        ApplyState apply,
        Role role,
        long term,
        @Nullable MemberId leader,
        LogState log,
        MembershipEntry effective,
        MembershipEntry committed,
        SortedMap<MemberId, FollowerStatus> followers,
        long leaderContactAgeNanos) {

    public RaftState {
        followers = unmodifiableSortedMap(followers);
    }

    /// The membership in effect: the latest in its log.
    public Membership membership() {
        return effective.membership();
    }

    /// The last entry of its log.
    public EntryId lastEntry() {
        return log.last();
    }

    /// The commit index, capped at the end of its log.
    public long commitIndex() {
        return log.commitIndex();
    }

    /// The last entry that its state machine has applied.
    public long appliedIndex() {
        return log.appliedIndex();
    }

    /// Whether all voters count toward quorums; false on a member that is not the leader. Until
    /// they do, a new group needs all of its voters (docs/internals/divergence.md).
    public boolean allVotersProven() {
        return role instanceof Role.Leader
                && commitIndex() >= effective.id().index()
                && membership().voters().stream().allMatch(this::countsOn);
    }

    private boolean countsOn(MemberId voter) {
        var follower = followers.get(voter);
        return voter.equals(member)
                ? logTrust == LogTrust.PROVEN
                : follower != null && follower.progress().counts();
    }

    /// Whether this member leads its group in `term`. A new leader may not yet have applied
    /// everything that earlier ones committed; a linearizable read waits for that.
    public boolean isLeader() {
        return role instanceof Role.Leader;
    }

    /// Whether a member's state machine keeps up. Unless it is [#APPLYING], the member is not
    /// promoted and gets no leadership, and no change of the membership relies on it.
    public enum ApplyState {
        /// It applies what is committed.
        APPLYING,
        /// It is new and catches up or repairs its files, restores a snapshot, or rebuilds its
        /// state after a storage fault.
        RECOVERING,
        /// One command, query or callback has taken more than two seconds. The log says which.
        STALLED,
        /// The member has stopped, or failed.
        STOPPED
    }

    /// The positions in a member's log: `purged <= snapshot <= applied <= committed <= last`.
    ///
    /// @param purged the last entry that was purged; [EntryId#NONE] if the log is complete
    /// @param snapshot the last entry in the latest snapshot on disk; [EntryId#NONE] if there is
    ///   none
    /// @param appliedIndex the last entry that was applied
    /// @param commitIndex the last entry in the log that is known to be committed; may not be on
    ///   this disk yet
    /// @param durableIndex the last entry on this member's disk; may be less than `commitIndex`
    /// @param last the last entry
    public record LogState(
            EntryId purged,
            EntryId snapshot,
            long appliedIndex,
            long commitIndex,
            long durableIndex,
            EntryId last) {}

    /// What a leader knows about one follower. At most one heartbeat interval old, or a minimum
    /// election timeout on a saturated host.
    ///
    /// @param progress its log, and what is in flight to it
    /// @param contactAgeNanos the time since its last response, in nanoseconds, when this was
    ///   recorded; [Long#MAX_VALUE] for never
    /// @param snapshot the progress of a snapshot transfer to it; null if there is none
    /// @param slowness null unless it has lately responded much more slowly than the other voters.
    ///   Always null on a [RaftHost], which compares hosts instead
    public record FollowerStatus(
            FollowerProgress progress,
            long contactAgeNanos,
            @Nullable SnapshotTransfer snapshot,
            @Nullable Slowness slowness) {
        /// The highest index known to be replicated on it.
        public long matchedIndex() {
            return progress.matchedIndex();
        }
    }

    /// The mean round trip to a slow member, and the median of those to the others.
    public record Slowness(long roundTripNanos, long othersNanos) {}

    /// The progress of a snapshot that is being sent to another member.
    ///
    /// @param bytes the size of the snapshot and of the files that it refers to
    /// @param arrivedBytes how much of that the other member has, including files that it already
    ///   had
    public record SnapshotTransfer(long bytes, long arrivedBytes) {}
}
