package io.balsa.raft.node.member;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Consistency;
import io.balsa.raft.GroupMembership;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.core.Event;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage.GroupChange;
import io.balsa.raft.node.loop.CatchUpWait;
import io.balsa.raft.node.loop.Inbox;
import io.balsa.raft.node.loop.NodeLifecycle;
import io.balsa.raft.node.loop.RequestAdmission;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// The [GroupMembership] of a [Node].
public final class NodeMembership implements GroupMembership {
    /// The wait ends when the write completes or the member stops.
    private static final Duration NO_TIMEOUT = Duration.ofSeconds(Long.MAX_VALUE);

    private final NodeLifecycle<?> lifecycle;
    private final RequestAdmission<?> requests;
    private final NodeAwait await;

    NodeMembership(NodeLifecycle<?> lifecycle, RequestAdmission<?> requests, NodeAwait await) {
        this.requests = requests;
        this.lifecycle = lifecycle;
        this.await = await;
    }

    @Override
    public CompletableFuture<RaftState> bootstrap(Membership first) {
        MembershipFormat.checkAddresses(first.addresses());
        var begun = new CompletableFuture<Void>();
        var limit = lifecycle.inbox().offer(new Inbox.Item.CreateGroup<>(first, begun));
        if (limit != null) {
            begun.completeExceptionally(limit.exceeded());
        }
        return begun.thenCompose(unused ->
                await.onLoop(
                        "the initial membership to be durable",
                        state -> state.log().durableIndex() > 0,
                        NO_TIMEOUT));
    }

    @Override
    public CompletableFuture<MembershipEntry> change(MembershipChange change) {
        return request(change, null);
    }

    @Override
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
                lifecycle.inbox().offer(new Inbox.Item.ChangeGroup<>(what, isForwarded, future));
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
        }
        return future;
    }

    @Override
    public CompletableFuture<MembershipEntry> addLearner(
            MemberId member, String address, boolean autoPromote) {
        return change(
                new MembershipChange.AddLearners(
                        new TreeMap<>(Map.of(member, address)), autoPromote));
    }

    @Override
    public CompletableFuture<MembershipEntry> remove(MemberId member) {
        var members = new TreeSet<>(Set.of(member));
        if (lifecycle.state().membership().retired().contains(member)) {
            return change(new MembershipChange.RemoveVoters(members, false)); // Changes nothing.
        }
        return change(
                new MembershipChange.Batch(
                        List.of(
                                new MembershipChange.RemoveVoters(members, true),
                                new MembershipChange.RemoveLearners(members))));
    }

    @Override
    public CompletableFuture<MembershipEntry> move(MemberId member, String address) {
        return change(new MembershipChange.SetAddress(member, address));
    }

    @Override
    public CompletableFuture<RaftState> awaitCaughtUp(
            MemberId member, long lagEntriesMax, Duration timeout) {
        var wait = new CatchUpWait(member, lagEntriesMax);
        var state = lifecycle.state();
        return state.role() instanceof Role.Leader || state.leader() == null
                ? await.onLoop(wait.toString(), wait::isFinished, timeout)
                : awaitViaLeader(new GroupChange.CatchUp(member, lagEntriesMax), wait, timeout);
    }

    private CompletableFuture<RaftState> awaitViaLeader(
            GroupChange.CatchUp what, CatchUpWait wait, Duration timeout) {
        var future = request(what, true);
        var unused =
                await.onLoop(wait.toString(), ignored -> future.isDone(), timeout)
                        .whenComplete((ignored, late) -> {
                            if (late != null) {
                                future.completeExceptionally(late);
                            }
                        });
        return future.thenApply(ignored -> lifecycle.state());
    }

    /// The read finds the members that have joined before this call. A removal that is not
    /// committed may still be rolled back.
    @Override
    public CompletableFuture<SortedSet<MemberId>> membersBelow(int version) {
        var found =
                requests.read(
                                Consistency.LINEARIZABLE,
                                lifecycle::state,
                                RequestOptions.DEFAULT,
                                null)
                        .thenCompose(state -> {
                            var members = state.membership().members();
                            members.addAll(state.committed().membership().members());
                            return membersBelow(version, members);
                        });
        return Callbacks.detach(found, lifecycle.setup().environment().runtime());
    }

    private CompletableFuture<SortedSet<MemberId>> membersBelow(
            int version, SortedSet<MemberId> members) {
        var gate = lifecycle.gate();
        var since = lifecycle.now();
        lifecycle.checkVersions(members);
        var timeout = Duration.ofNanos(lifecycle.setup().timing().electionMinNanos());
        return await.onLoop(
                        "the versions of all members",
                        state -> gate.hasHeardFrom(members, since),
                        timeout)
                .handle((state, late) -> gate.below(version, members, since));
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        return transfer(to, true);
    }

    @Override
    public CompletableFuture<Void> transferLeadership() {
        return transfer(null, true);
    }

    @Override
    public CompletableFuture<Void> transferLeadershipIfLeader() {
        return transfer(null, false);
    }

    private CompletableFuture<Void> transfer(@Nullable MemberId to, boolean isForwarded) {
        return done(request(new GroupChange.TransferLeadership(to), isForwarded));
    }

    /// Propagates a failure without wrapping it in a `CompletionException`.
    private static CompletableFuture<Void> done(CompletableFuture<MembershipEntry> change) {
        var future = new CompletableFuture<Void>();
        var unused =
                change.whenComplete((ignored, failure) -> {
                    if (failure == null) {
                        future.complete(null);
                    } else {
                        future.completeExceptionally(failure);
                    }
                });
        return future;
    }

    @Override
    public CompletableFuture<Void> allowNextRevert(MemberId member, boolean isAllowed) {
        return done(request(new GroupChange.AllowRevert(member, isAllowed), true));
    }

    @Override
    public CompletableFuture<Void> vouchForThisMember() {
        Predicate<RaftState> isRecorded = state -> state.logTrust() == LogTrust.PROVEN;
        return decideTrust(Event.VouchedFor::new)
                .thenCompose(vouched -> await.onLoop("the write", isRecorded, NO_TIMEOUT))
                .thenAccept(recorded -> {});
    }

    @Override
    public CompletableFuture<RaftState> forceRecovery() {
        return decideTrust(Event.RecoveryForced::new)
                .thenCompose(forced ->
                        await.onLoop(
                                "the recovery",
                                state ->
                                        state.isLeader()
                                                && state.commitIndex() > state.effective().index(),
                                NO_TIMEOUT));
    }

    private CompletableFuture<Void> decideTrust(LongFunction<Event> event) {
        var future = new CompletableFuture<Void>();
        var limit = lifecycle.inbox().offer(new Inbox.Item.TrustDecision<>(event, future));
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
        }
        return future;
    }
}
