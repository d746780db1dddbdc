package io.balsa.raft.node;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.core.Event;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.PeerMessage.GroupChange;
import io.balsa.raft.node.loop.CatchUpWait;
import io.balsa.raft.node.loop.Inbox;
import io.balsa.raft.node.loop.RunningMember;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Changes the group's membership and transfers leadership.
///
/// Any member accepts a change and forwards it to the leader, which executes it at most once. If
/// the leader does not respond, the change fails with [RaftException.OutcomeUnknown]: check the
/// membership before retrying.
///
/// [#transferLeadershipIfLeader] is not forwarded: other members fail it with
/// [RaftException.ChangeRejected], which names the leader and its address if known. [#bootstrap]
/// and [#vouchForThisMember] act on the local member and need no leader.
public final class GroupMembership {
    /// The wait ends when the write completes or the member stops.
    private static final Duration NO_TIMEOUT = Duration.ofSeconds(Long.MAX_VALUE);

    private final RunningMember<?> runningMember;
    private final Await await;

    GroupMembership(RunningMember<?> runningMember, Await await) {
        this.runningMember = runningMember;
        this.await = await;
    }

    /// Bootstraps a group with this initial membership. Call it on one of its voters, or on several
    /// with the same membership. Members that get different memberships create different groups.
    ///
    /// Completes when the membership is durable on this member, which then starts campaigning. To
    /// wait for a leader, use [Await#leader]. Fails with [RaftException.ChangeRejected] if this
    /// member already belongs to a group, or is not a voter of `first`.
    public CompletableFuture<RaftState> bootstrap(Membership first) {
        MembershipFormat.checkAddresses(first.addresses());
        var begun = new CompletableFuture<Void>();
        var limit = runningMember.inbox().offer(new Inbox.Item.CreateGroup<>(first, begun));
        if (limit != null) {
            begun.completeExceptionally(limit.exceeded());
        }
        return begun.thenCompose(_ ->
                await.until(
                        "the initial membership to be durable",
                        state -> state.log().durableIndex() > 0,
                        NO_TIMEOUT));
    }

    /// Changes the membership unconditionally. See [#change(MembershipChange, EntryId)].
    public CompletableFuture<MembershipEntry> change(MembershipChange change) {
        return request(change, null);
    }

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
    public CompletableFuture<MembershipEntry> change(MembershipChange change, EntryId expected) {
        return request(change, expected);
    }

    private CompletableFuture<MembershipEntry> request(
            MembershipChange change, @Nullable EntryId expected) {
        MembershipFormat.checkAddresses(change.addresses());
        return request(new GroupChange.ChangeMembership(change, expected), true);
    }

    private CompletableFuture<MembershipEntry> request(GroupChange what, boolean isForwarded) {
        var future = new CompletableFuture<MembershipEntry>();
        var limit =
                runningMember
                        .inbox()
                        .offer(new Inbox.Item.ChangeGroup<>(what, isForwarded, future));
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
        }
        return future;
    }

    /// Adds a learner: a member that receives the log but does not vote. Wait for it to catch up
    /// ([#awaitCaughtUp]) before promoting it.
    ///
    /// @param address its peer address, in the transport's format
    /// @param autoPromote whether the leader promotes it to voter once it has caught up
    public CompletableFuture<MembershipEntry> addLearner(
            MemberId member, String address, boolean autoPromote) {
        return change(
                new MembershipChange.AddLearners(
                        new TreeMap<>(Map.of(member, address)), autoPromote));
    }

    /// Removes a voter or learner. Its id is never reused. To replace a voter in a single change,
    /// use [ReplaceVoters][io.balsa.raft.model.MembershipChange.ReplaceVoters] instead.
    public CompletableFuture<MembershipEntry> remove(MemberId member) {
        var members = new TreeSet<>(Set.of(member));
        if (runningMember.state().membership().retired().contains(member)) {
            return change(new MembershipChange.RemoveVoters(members, false)); // Changes nothing.
        }
        return change(
                new MembershipChange.Batch(
                        List.of(
                                new MembershipChange.RemoveVoters(members, true),
                                new MembershipChange.RemoveLearners(members))));
    }

    /// Changes the address of `member`. Start the member at the new address first, with its data.
    ///
    /// @param address its peer address, in the transport's format
    public CompletableFuture<MembershipEntry> move(MemberId member, String address) {
        return change(new MembershipChange.SetAddress(member, address));
    }

    /// Waits until `member` is at most `lagEntriesMax` entries behind the end of the leader's log.
    ///
    /// Fails with [RaftException.ChangeRejected] as soon as the leader loses leadership
    /// ([io.balsa.raft.model.ChangeRejection.LeadershipLost]) or the member is not in the group,
    /// and with [RaftException.TimedOut] if the timeout expires.
    ///
    /// @param onProgress receives log and snapshot progress if this member is the leader; runs on
    ///   the event loop, so it must be fast
    public CompletableFuture<RaftState> awaitCaughtUp(
            MemberId member,
            long lagEntriesMax,
            Duration timeout,
            Consumer<CatchUpProgress> onProgress) {
        var wait = new CatchUpWait(member, lagEntriesMax, onProgress);
        var state = runningMember.state();
        return state.role() instanceof Role.Leader || state.leader() == null
                ? await.until(wait.toString(), wait::isFinished, timeout)
                : awaitViaLeader(new GroupChange.CatchUp(member, lagEntriesMax), wait, timeout);
    }

    private CompletableFuture<RaftState> awaitViaLeader(
            GroupChange.CatchUp what, CatchUpWait wait, Duration timeout) {
        var future = request(what, true);
        var _ =
                await.until(wait.toString(), _ -> future.isDone(), timeout)
                        .whenComplete((_, late) -> {
                            if (late != null) {
                                future.completeExceptionally(late);
                            }
                        });
        return future.thenApply(_ -> runningMember.state());
    }

    /// Transfers leadership to the voter `to` (Raft thesis §3.10). Completes when the leader has
    /// stepped down. Fails with [RaftException.ChangeRejected] if it remains leader.
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        return transfer(to, true);
    }

    /// Transfers leadership to the voter with the longest log.
    public CompletableFuture<Void> transferLeadership() {
        return transfer(null, true);
    }

    /// Like [#transferLeadership()], but only if this member is the leader. Call it before a
    /// shutdown.
    public CompletableFuture<Void> transferLeadershipIfLeader() {
        return transfer(null, false);
    }

    private CompletableFuture<Void> transfer(@Nullable MemberId to, boolean isForwarded) {
        return done(request(new GroupChange.TransferLeadership(to), isForwarded));
    }

    /// Propagates a failure without wrapping it in a `CompletionException`.
    private static CompletableFuture<Void> done(CompletableFuture<MembershipEntry> change) {
        var future = new CompletableFuture<Void>();
        var _ =
                change.whenComplete((_, failure) -> {
                    if (failure == null) {
                        future.complete(null);
                    } else {
                        future.completeExceptionally(failure);
                    }
                });
        return future;
    }

    /// Allows `member`, which lost entries that it had acknowledged, to rejoin once with the data
    /// that it has: immediately if this leader has isolated it, otherwise when it does. It counts
    /// toward quorums only after it has received all committed entries. Only an operator can judge
    /// whether this is safe: data that only this member had is lost. Completes when the leader has
    /// recorded the permission; the next leader does not inherit it.
    ///
    /// Fails with [RaftException.ChangeRejected] if there is no leader or no such member.
    ///
    /// @param isAllowed false revokes the permission
    public CompletableFuture<Void> allowNextRevert(MemberId member, boolean isAllowed) {
        return done(request(new GroupChange.AllowRevert(member, isAllowed), true));
    }

    /// The last resort when so many members have lost their disks that no leader can be elected:
    /// this member counts toward quorums immediately, with the data that it has. Data that only the
    /// lost disks held is lost, even if it was acknowledged. Never use this while a leader exists
    /// or could be elected, or more data is lost. Completes when this member has recorded it.
    public CompletableFuture<Void> vouchForThisMember() {
        return decideTrust(Event.VouchedFor::new);
    }

    private CompletableFuture<Void> decideTrust(LongFunction<Event> event) {
        var future = new CompletableFuture<Void>();
        var limit = runningMember.inbox().offer(new Inbox.Item.TrustDecision<>(event, future));
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
        }
        return future;
    }

    /// The progress of a follower that is catching up with its leader.
    ///
    /// @param matchedIndex the highest index known to be replicated on it
    /// @param lastIndex the last index of the leader's log
    /// @param snapshot the progress of a snapshot transfer to it; null if there is none
    public record CatchUpProgress(
            MemberId member,
            long matchedIndex,
            long lastIndex,
            @Nullable SnapshotTransfer snapshot) {
        /// The number of entries that it is behind.
        public long lagEntries() {
            return lastIndex - matchedIndex;
        }
    }
}
