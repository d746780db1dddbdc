package io.balsa.raft;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;

import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/// Changes the group's membership and transfers leadership.
///
/// Any member accepts a change and forwards it to the leader, which executes it at most once. If
/// the leader does not respond, the change fails with [RaftException.OutcomeUnknown]: check the
/// membership before retrying.
///
/// [#transferLeadershipIfLeader] is not forwarded: other members fail it with
/// [RaftException.ChangeRejected], which names the leader and its address if known. [#bootstrap]
/// and [#vouchForThisMember] act on the local member and need no leader.
public interface GroupMembership {
    /// Bootstraps a group with this initial membership. Call it on one of its voters, or on several
    /// with the same membership. Members that get different memberships create different groups.
    ///
    /// Completes when the membership is durable on this member, which then starts campaigning. To
    /// wait for a leader, use [Await#leader]. Fails with [RaftException.ChangeRejected] if this
    /// member already belongs to a group, or is not a voter of `first`.
    CompletableFuture<RaftState> bootstrap(Membership first);

    /// Changes the membership unconditionally. See [#change(MembershipChange, EntryId)].
    CompletableFuture<MembershipEntry> change(MembershipChange change);

    /// Changes the membership. One change can replace any set of voters with any other, using joint
    /// consensus (§6). The future completes with the final membership and its entry once that is
    /// committed.
    ///
    /// Fails with [RaftException.ChangeRejected] and a reason if the change is unsafe or
    /// impossible. If the reason is [io.balsa.raft.model.ChangeRejection.LeadershipLost], the next
    /// leader may still complete the change: check the state before retrying.
    ///
    /// @param expected the entry of the membership that you read; the change is rejected if the
    ///   membership has changed since (compare-and-set)
    /// @throws IllegalArgumentException if an address is longer than 65,535 bytes
    CompletableFuture<MembershipEntry> change(MembershipChange change, EntryId expected);

    /// Adds a learner: a member that receives the log but does not vote. Wait for it to catch up
    /// ([#awaitCaughtUp]) before promoting it.
    ///
    /// @param address its peer address, in the transport's format
    /// @param autoPromote whether the leader promotes it to voter once it has caught up
    CompletableFuture<MembershipEntry> addLearner(
            MemberId member, String address, boolean autoPromote);

    /// Removes a voter or learner. Its id is never reused. To replace a voter in a single change,
    /// use [ReplaceVoters][io.balsa.raft.model.MembershipChange.ReplaceVoters] instead.
    CompletableFuture<MembershipEntry> remove(MemberId member);

    /// Changes the address of `member`. Start the member at the new address first, with its data.
    ///
    /// @param address its peer address, in the transport's format
    CompletableFuture<MembershipEntry> move(MemberId member, String address);

    /// Transfers leadership to the voter `to` (Raft thesis §3.10). Completes when the leader has
    /// stepped down. Fails with [RaftException.ChangeRejected] if it remains leader.
    CompletableFuture<Void> transferLeadership(MemberId to);

    /// Transfers leadership to the best other voter: one that is healthy and up to date, with the
    /// highest priority.
    CompletableFuture<Void> transferLeadership();

    /// Like [#transferLeadership()], but only if this member is the leader. Call it before a
    /// shutdown.
    CompletableFuture<Void> transferLeadershipIfLeader();

    /// Allows `member`, which lost entries that it had acknowledged, to rejoin once with the data
    /// that it has: immediately if this leader has isolated it, otherwise when it does. It counts
    /// toward quorums only after it has received all committed entries. Only an operator can judge
    /// whether this is safe: data that only this member had is lost. Completes when the leader has
    /// recorded the permission; the next leader does not inherit it.
    ///
    /// Fails with [RaftException.ChangeRejected] if there is no leader or no such member.
    ///
    /// @param isAllowed false revokes the permission
    CompletableFuture<Void> allowNextRevert(MemberId member, boolean isAllowed);

    /// The last resort when so many members have lost their disks that no leader can be elected:
    /// this member counts toward quorums immediately, with the data that it has. Data that only the
    /// lost disks held is lost, even if it was acknowledged. Never use this while a leader exists
    /// or could be elected, or more data is lost. Completes when this member has recorded it.
    CompletableFuture<Void> vouchForThisMember();

    /// Waits until `member` is at most `lagEntriesMax` entries behind the end of the leader's log.
    ///
    /// Fails with [RaftException.ChangeRejected] as soon as the leader loses leadership
    /// ([io.balsa.raft.model.ChangeRejection.LeadershipLost]) or the member is not in the group,
    /// and with [RaftException.TimedOut] if the timeout expires.
    ///
    /// The leader shows the progress in [RaftState#followers].
    CompletableFuture<RaftState> awaitCaughtUp(
            MemberId member, long lagEntriesMax, Duration timeout);

    /// Recovers from the permanent loss of a majority: this member becomes the only one, with its
    /// whole log (like etcd's `--force-new-cluster`). Add new members afterwards.
    ///
    /// Call it on the survivor with the longest log ([RaftState#lastEntry]). Commands that only the
    /// others had are lost, even if they were acknowledged, and commands whose outcome was unknown
    /// may be applied. **The others must never form a quorum again.** One that returns alone learns
    /// that it was removed.
    ///
    /// Completes when this member leads and has committed the new membership. Fails with an
    /// [IllegalStateException] if it knows a leader.
    CompletableFuture<RaftState> forceRecovery();

    /// The members, learners included, that have not just confirmed that their application has this
    /// [HostBuilder#version] or a later one. If there are none, all members understand the commands
    /// of that version.
    ///
    /// It waits an election timeout for a member that does not respond. It needs a leader, and
    /// fails like a linearizable read.
    default CompletableFuture<SortedSet<MemberId>> membersBelow(int version) {
        throw new UnsupportedOperationException("only Balsa's own implementations have this");
    }
}
