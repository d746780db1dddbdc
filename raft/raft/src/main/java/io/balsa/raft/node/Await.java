package io.balsa.raft.node;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.loop.QueueBudget;
import io.balsa.raft.node.loop.RequestAdmission;
import io.balsa.raft.node.loop.RunningMember;
import io.balsa.raft.node.runtime.Nanos;

import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Waits for this member to reach a state. Each method returns a future of the first state that
/// meets the condition.
///
/// Conditions are checked on every state change; no thread blocks. The future fails with
/// [RaftException.TimedOut], which contains the last state, if the timeout expires; with
/// [RaftException.Stopped] if the member stops; and immediately with [RaftException.Overloaded] if
/// 4,096 futures are already pending (`waitsMax`). Callbacks on these futures may block, even on
/// this member.
///
/// The state may already have changed when you read it. Only monotonic values, such as the commit
/// index, are still valid.
public final class Await {
    /// High enough for any application, low enough to check all waits in every loop iteration.
    static final int WAITING_MAX = 4_096;

    private final RunningMember<?> runningMember;
    private final RequestAdmission<?> requests;
    private final QueueBudget waiting;

    Await(RunningMember<?> runningMember, RequestAdmission<?> requests) {
        this.runningMember = runningMember;
        this.requests = requests;
        var limit =
                new QueueBudget.Limit(
                        "callers waiting for a member state", "waitsMax", WAITING_MAX);
        waiting = new QueueBudget(limit, limit);
    }

    /// Waits until any leader is known.
    public CompletableFuture<RaftState> leader(Duration timeout) {
        return until("a leader", state -> state.leader() != null, timeout);
    }

    /// Waits until `leader` is known to be the leader.
    public CompletableFuture<RaftState> leader(MemberId leader, Duration timeout) {
        return until(
                "member " + leader + " to become leader",
                state -> leader.equals(state.leader()),
                timeout);
    }

    /// Waits until this member has this role. Use [Role.Leader] to wait for leadership.
    public CompletableFuture<RaftState> role(Class<? extends Role> role, Duration timeout) {
        return until(
                "the role " + role.getSimpleName(),
                state -> role.isInstance(state.role()),
                timeout);
    }

    /// Waits until the log has an entry at `index`, committed or not.
    public CompletableFuture<RaftState> log(long index, Duration timeout) {
        return until(
                "entry " + index + " in the log",
                state -> state.lastEntry().index() >= index,
                timeout);
    }

    /// Waits until everything up to `index` is known to be committed.
    public CompletableFuture<RaftState> committed(long index, Duration timeout) {
        return until(
                "the commit of entry " + index, state -> state.commitIndex() >= index, timeout);
    }

    /// Waits until the state machine has applied everything up to `index`.
    public CompletableFuture<RaftState> applied(long index, Duration timeout) {
        return until(
                "entry " + index + " to be applied",
                state -> state.appliedIndex() >= index,
                timeout);
    }

    /// Waits until this is the last membership in the log, and committed.
    public CompletableFuture<RaftState> membership(Membership membership, Duration timeout) {
        return until(
                "the membership " + membership + " to be committed",
                state ->
                        membership.equals(state.membership())
                                && state.committed().equals(state.effective()),
                timeout);
    }

    /// Waits until the last membership in the log is committed, is not joint, and has these voters.
    public CompletableFuture<RaftState> voters(SortedSet<MemberId> voters, Duration timeout) {
        return until(
                "the voters " + voters,
                state ->
                        state.committed().equals(state.effective())
                                && !state.membership().isJoint()
                                && state.membership().voters().equals(voters),
                timeout);
    }

    /// Waits until the latest snapshot on disk contains everything up to `index`.
    public CompletableFuture<RaftState> snapshot(long index, Duration timeout) {
        return until(
                "a snapshot up to entry " + index,
                state -> state.log().snapshot().index() >= index,
                timeout);
    }

    /// Waits until everything up to `index` is purged from the log.
    public CompletableFuture<RaftState> purged(long index, Duration timeout) {
        return until(
                "entry " + index + " to be purged",
                state -> state.log().purged().index() >= index,
                timeout);
    }

    /// Waits until the state machine has applied everything that the group had committed at the
    /// time of the call. After a restart, local reads are then at least as recent as before it.
    public CompletableFuture<RaftState> recovered(Duration timeout) {
        return new ReadBarrier(
                        this,
                        runningMember.setup(),
                        timeoutNanos ->
                                requests.read(
                                        Consistency.LINEARIZABLE,
                                        runningMember::state,
                                        RequestOptions.DEFAULT.withTimeout(timeoutNanos)))
                .begin(timeout);
    }

    /// Waits until `condition` is true.
    ///
    /// @param what describes the condition, for the error message
    /// @param condition runs on the member's event loop, so it must be fast
    public CompletableFuture<RaftState> until(
            String what, Predicate<RaftState> condition, Duration timeout) {
        var timeoutNanos = Nanos.of(timeout);
        var future = new CompletableFuture<RaftState>();
        var limit = waiting.add(1, 0);
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
            return future;
        }
        var _ = future.whenComplete((_, _) -> waiting.remove(1, 0));
        runningMember.awaitState(what, condition, timeoutNanos, future);
        return future;
    }
}
