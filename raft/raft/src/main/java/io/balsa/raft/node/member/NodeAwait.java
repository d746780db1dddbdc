package io.balsa.raft.node.member;

import io.balsa.base.thread.Callbacks;
import io.balsa.base.time.Nanos;
import io.balsa.raft.Await;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.loop.NodeLifecycle;
import io.balsa.raft.node.loop.RequestAdmission;
import io.balsa.raft.node.read.StatePublisher;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/// The [Await] of a [Node].
public final class NodeAwait implements Await {
    /// High enough for any application, low enough to check all waits in every loop iteration.
    public static final int WAITING_MAX = 4_096;

    private final NodeLifecycle<?> lifecycle;
    private final RequestAdmission<?> requests;
    private final QueueBudget waiting;

    NodeAwait(NodeLifecycle<?> lifecycle, RequestAdmission<?> requests) {
        this.lifecycle = lifecycle;
        this.requests = requests;
        var limit =
                new QueueBudget.Limit(
                        "callers waiting for a member state", "waitsMax", WAITING_MAX);
        waiting = new QueueBudget(limit, limit);
    }

    @Override
    public CompletableFuture<RaftState> leader(Duration timeout) {
        return onLoop("a leader", state -> state.leader() != null, timeout);
    }

    @Override
    public CompletableFuture<RaftState> leader(MemberId leader, Duration timeout) {
        return onLoop(
                "member " + leader + " to become leader",
                state -> leader.equals(state.leader()),
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> role(Class<? extends Role> role, Duration timeout) {
        return onLoop(
                "the role " + role.getSimpleName(),
                state -> role.isInstance(state.role()),
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> log(long index, Duration timeout) {
        return onLoop(
                "entry " + index + " in the log",
                state -> state.lastEntry().index() >= index,
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> committed(long index, Duration timeout) {
        return onLoop(
                "the commit of entry " + index, state -> state.commitIndex() >= index, timeout);
    }

    @Override
    public CompletableFuture<RaftState> applied(long index, Duration timeout) {
        return onLoop(
                "entry " + index + " to be applied",
                state -> state.appliedIndex() >= index,
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> membership(Membership membership, Duration timeout) {
        return onLoop(
                "the membership " + membership + " to be committed",
                state ->
                        membership.equals(state.membership())
                                && state.committed().equals(state.effective()),
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> voters(SortedSet<MemberId> voters, Duration timeout) {
        return onLoop(
                "the voters " + voters,
                state ->
                        state.committed().equals(state.effective())
                                && !state.membership().isJoint()
                                && state.membership().voters().equals(voters),
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> snapshot(long index, Duration timeout) {
        return onLoop(
                "a snapshot up to entry " + index,
                state -> state.log().snapshot().index() >= index,
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> purged(long index, Duration timeout) {
        return onLoop(
                "entry " + index + " to be purged",
                state -> state.log().purged().index() >= index,
                timeout);
    }

    @Override
    public CompletableFuture<RaftState> recovered(Duration timeout) {
        return new ReadBarrier(
                        this,
                        lifecycle.setup(),
                        timeoutNanos ->
                                requests.read(
                                        Consistency.LINEARIZABLE,
                                        lifecycle::state,
                                        RequestOptions.DEFAULT.withTimeout(timeoutNanos),
                                        null))
                .begin(timeout);
    }

    @Override
    public CompletableFuture<RaftState> until(
            String what, Predicate<RaftState> condition, Duration timeout) {
        var future = onLoop(what, state -> false, timeout);
        check(what, condition, timeout, future);
        return future;
    }

    /// Checks the current state, and then each later one that differs.
    private void check(
            String what,
            Predicate<RaftState> condition,
            Duration timeout,
            CompletableFuture<RaftState> future) {
        var state = lifecycle.state();
        var runtime = lifecycle.setup().environment().runtime();
        var unused =
                Callbacks.callAside(runtime::execute, "a condition", () -> condition.test(state))
                        .whenComplete((isMet, thrown) -> {
                            if (thrown != null) {
                                future.completeExceptionally(thrown);
                            } else if (isMet) {
                                future.complete(state);
                            } else if (!future.isDone()) {
                                var changed = new CompletableFuture<RaftState>();
                                lifecycle.awaitState(
                                        what,
                                        next ->
                                                future.isDone()
                                                        || !StatePublisher.isSame(state, next),
                                        Nanos.of(timeout),
                                        changed);
                                var unusedRepetition =
                                        changed.thenRun(
                                                () -> check(what, condition, timeout, future));
                            }
                        });
    }

    /// Like [#until], for Balsa's own conditions, which run on the event loop and must be fast.
    public CompletableFuture<RaftState> onLoop(
            String what, Predicate<RaftState> condition, Duration timeout) {

        var timeoutNanos = Nanos.of(timeout);
        var future = new CompletableFuture<RaftState>();
        var limit = waiting.add(1, 0);
        if (limit != null) {
            future.completeExceptionally(limit.exceeded());
            return future;
        }
        var unused = future.whenComplete((result, thrown) -> waiting.remove(1, 0));
        lifecycle.awaitState(what, condition, timeoutNanos, future);
        return future;
    }

    /// Waits until everything that the group had committed is applied: retries a linearizable read
    /// until a leader confirms it (Raft thesis §6.4).
    static final class ReadBarrier {
        private final NodeAwait await;
        private final RaftSetup<?> setup;
        private final Function<Duration, CompletableFuture<RaftState>> read;
        private final CompletableFuture<RaftState> future = new CompletableFuture<>();

        /// @param read runs a linearizable read of the member's state, with the given timeout
        ReadBarrier(
                NodeAwait await,
                RaftSetup<?> setup,
                Function<Duration, CompletableFuture<RaftState>> read) {
            this.await = await;
            this.setup = setup;
            this.read = read;
        }

        CompletableFuture<RaftState> begin(Duration timeout) {
            var timeoutNanos = Nanos.of(timeout);
            var deadline = Nanos.after(now(), timeoutNanos);
            var limit =
                    await.onLoop(
                            "this member to apply what the group has committed",
                            unused -> future.isDone(),
                            timeout);
            var unused = limit.whenComplete((ignored, failure) -> failUnlessDone(failure));
            attempt(deadline);
            return future;
        }

        private void failUnlessDone(@Nullable Throwable failure) {
            if (failure != null) {
                future.completeExceptionally(failure);
            }
        }

        private long now() {
            return setup.environment().runtime().now();
        }

        private void attempt(long deadline) {
            var rest = Duration.ofNanos(Math.max(1, deadline - now()));
            var unused =
                    await.leader(rest)
                            .thenCompose(ignored -> read.apply(rest))
                            .whenComplete((state, failure) -> {
                                if (failure == null) {
                                    future.complete(state);
                                } else if (!future.isDone()) {
                                    retry(deadline);
                                }
                            });
        }

        /// Backs off for one heartbeat interval.
        private void retry(long deadline) {
            var pause = Duration.ofNanos(setup.timing().heartbeatNanos());
            var unused =
                    await.onLoop("the retry delay", ignored -> false, pause)
                            .whenComplete((ignored, failure) -> {
                                if (failure.getClass() == RaftException.TimedOut.class
                                        && !future.isDone()) {
                                    attempt(deadline);
                                }
                            });
        }
    }
}
