package io.balsa.raft.node;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipChange;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.Role;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.node.PeerMessage.GroupChange;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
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

/// Changes the members of the group, and its leader.
///
/// Every member takes changes, and forwards them to the leader. Each is made once. If no answer
/// comes from the leader, it fails with [RaftException.OutcomeUnknown]: look at the membership,
/// then ask again.
///
/// [#transferLeadershipIfLeader] is for the leader alone. Other members refuse with
/// [RaftException.ChangeRejected], which names the leader and its address if known. [#bootstrap]
/// and [#vouchForThisMember] concern the member on which they are called, and need no leader.
public final class GroupMembership {
    /// Ends when the disk answers or the member stops.
    private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

    private final RunningMember<?> runningMember;
    private final Await await;

    GroupMembership(RunningMember<?> runningMember, Await await) {
        this.runningMember = runningMember;
        this.await = await;
    }

    /// Creates a group with this first membership. Call it on one of its voters, or on several with
    /// the same membership. If members get different memberships, they create different groups.
    ///
    /// Completes when the membership is on this member's disk. From then on it campaigns, and a
    /// crash does not make it forget the group. To wait for a leader, use [Await#leader]. Fails
    /// with [RaftException.ChangeRejected] if this member already belongs to a group, or is not a
    /// voter of `first`.
    public CompletableFuture<RaftState> bootstrap(Membership first) {
        MembershipFormat.checkAddresses(first.addresses());
        var begun = new CompletableFuture<Void>();
        var limit = runningMember.inbox().offer(new Inbox.Item.CreateGroup<>(first, begun));
        if (limit != null) {
            begun.completeExceptionally(limit.exceeded());
        }
        return begun.thenCompose(_ ->
                await.until(
                        "the first membership to be on disk",
                        state -> state.log().durableIndex() > 0,
                        FOR_EVER));
    }

    /// Changes the membership, whatever it is now. See [#change(MembershipChange, EntryId)].
    public CompletableFuture<MembershipEntry> change(MembershipChange change) {
        return request(change, null);
    }

    /// Changes the membership. One change can replace any voters by any others, with joint
    /// consensus (§6). The future completes with the final membership and its entry, when that is
    /// committed.
    ///
    /// Fails with [RaftException.ChangeRejected] and a reason if the change is unsafe or
    /// impossible. If the reason is [io.balsa.raft.core.ChangeRejection.LeadershipLost], the next
    /// leader may still complete the change: look at the state, then ask again.
    ///
    /// @param expected the entry of the membership that you looked at; if the membership has
    ///   changed since, the change is refused (compare-and-set)
    /// @throws IllegalArgumentException when an address is longer than 65,535 bytes
    public CompletableFuture<MembershipEntry> change(MembershipChange change, EntryId expected) {
        return request(change, expected);
    }

    private CompletableFuture<MembershipEntry> request(
            MembershipChange change, @Nullable EntryId expected) {
        MembershipFormat.checkAddresses(change.addresses());
        return request(new GroupChange.ChangeMembership(change, expected), true);
    }

    private CompletableFuture<MembershipEntry> request(GroupChange what, boolean isForwarded) {
        var answer = new CompletableFuture<MembershipEntry>();
        var limit =
                runningMember
                        .inbox()
                        .offer(new Inbox.Item.ChangeGroup<>(what, isForwarded, answer));
        if (limit != null) {
            answer.completeExceptionally(limit.exceeded());
        }
        return answer;
    }

    /// Adds a learner: a member that receives the log and does not vote. Wait until it is up to
    /// date ([#awaitCaughtUp]) before you make it a voter.
    ///
    /// @param address its address for other members, in the transport's format
    /// @param autoPromote does the leader make it a voter as soon as it is up to date?
    public CompletableFuture<MembershipEntry> addLearner(
            MemberId member, String address, boolean autoPromote) {
        return change(
                new MembershipChange.AddLearners(
                        new TreeMap<>(Map.of(member, address)), autoPromote));
    }

    /// Removes a voter or learner. Its id is never used again. To replace a voter, use
    /// [ReplaceVoters][io.balsa.raft.core.MembershipChange.ReplaceVoters] instead, which is one
    /// change.
    public CompletableFuture<MembershipEntry> remove(MemberId member) {
        var members = new TreeSet<>(Set.of(member));
        return change(
                new MembershipChange.Batch(
                        List.of(
                                new MembershipChange.RemoveVoters(members, false),
                                new MembershipChange.RemoveLearners(members))));
    }

    /// Changes the address of `member`. It must be the same member with its data. Start it there
    /// first.
    ///
    /// @param address its address for other members, in the transport's format
    public CompletableFuture<MembershipEntry> move(MemberId member, String address) {
        return change(new MembershipChange.SetAddress(member, address));
    }

    /// Waits until `member` is at most `lagEntriesMax` entries behind the end of the leader's log.
    ///
    /// Fails with [RaftException.ChangeRejected] as soon as waiting makes no sense: if the leader
    /// stops leading ([io.balsa.raft.core.ChangeRejection.LeadershipLost]), or if the group does
    /// not have that member. Fails with [RaftException.TimedOut] if it takes too long.
    ///
    /// @param onProgress told about the progress of the log or of the snapshot if this member
    ///   leads, on the member's event loop, so it must be fast
    public CompletableFuture<RaftState> awaitCaughtUp(
            MemberId member,
            long lagEntriesMax,
            Duration within,
            Consumer<CatchUpProgress> onProgress) {
        var wait = new CatchUpWait(member, lagEntriesMax, onProgress);
        var state = runningMember.state();
        return state.role() instanceof Role.Leader || state.leader() == null
                ? await.until(wait.toString(), wait::isOver, within)
                : askLeader(new GroupChange.CatchUp(member, lagEntriesMax), wait, within);
    }

    private CompletableFuture<RaftState> askLeader(
            GroupChange.CatchUp what, CatchUpWait wait, Duration within) {
        var answer = request(what, true);
        var _ =
                await.until(wait.toString(), _ -> answer.isDone(), within)
                        .whenComplete((_, late) -> {
                            if (late != null) {
                                answer.completeExceptionally(late);
                            }
                        });
        return answer.thenApply(_ -> runningMember.state());
    }

    /// Transfers leadership to the voter `to` (Raft thesis §3.10). Completes when the leader has
    /// stopped leading. Fails with [RaftException.ChangeRejected] if it continues to lead.
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        return transfer(to, true);
    }

    /// Transfers leadership to the voter with the longest log.
    public CompletableFuture<Void> transferLeadership() {
        return transfer(null, true);
    }

    /// Transfers leadership like [#transferLeadership()], but only if this member leads: for a
    /// member that is about to end.
    public CompletableFuture<Void> transferLeadershipIfLeader() {
        return transfer(null, false);
    }

    private CompletableFuture<Void> transfer(@Nullable MemberId to, boolean isForwarded) {
        return done(request(new GroupChange.TransferLeadership(to), isForwarded));
    }

    /// Fails with the same exception, without another one around it.
    private static CompletableFuture<Void> done(CompletableFuture<MembershipEntry> change) {
        var answer = new CompletableFuture<Void>();
        var _ =
                change.whenComplete((_, failure) -> {
                    if (failure == null) {
                        answer.complete(null);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                });
        return answer;
    }

    /// Lets `member`, which lost entries that it had acknowledged, come back once with the data
    /// that it has: now if this leader has isolated it, or when it does. It counts only after it
    /// got everything that is committed. Only an operator can know whether this is safe: data that
    /// only this member had is lost. Completes when the leader has recorded it; the next leader
    /// will not know it.
    ///
    /// Fails with [RaftException.ChangeRejected] if nobody leads, or the group has no such member.
    ///
    /// @param isAllowed false withdraws the permission
    public CompletableFuture<Void> allowNextRevert(MemberId member, boolean isAllowed) {
        return done(request(new GroupChange.AllowRevert(member, isAllowed), true));
    }

    /// The last resort if so many members have lost their disks that no leader can be elected: this
    /// member counts at once, with the data that it has. Data that only the lost disks had is lost,
    /// even if it was acknowledged. Never use this while there is a leader, or could be one: then
    /// more data is lost. Completes when this member has recorded it.
    public CompletableFuture<Void> vouchForThisMember() {
        return decideTrust(Event.VouchedFor::new);
    }

    private CompletableFuture<Void> decideTrust(LongFunction<Event> event) {
        var answer = new CompletableFuture<Void>();
        var limit = runningMember.inbox().offer(new Inbox.Item.TrustDecision<>(event, answer));
        if (limit != null) {
            answer.completeExceptionally(limit.exceeded());
        }
        return answer;
    }

    /// The progress of a follower that is catching up with its leader.
    ///
    /// @param matchedIndex it is known to hold the leader's log up to here
    /// @param lastIndex the last entry of the leader's log
    /// @param snapshot the progress of a snapshot that is being sent to it; null if there is none
    public record CatchUpProgress(
            MemberId member,
            long matchedIndex,
            long lastIndex,
            @Nullable SnapshotTransfer snapshot) {
        /// The number of entries that it does not have yet.
        public long lagEntries() {
            return lastIndex - matchedIndex;
        }
    }
}
