package io.balsa.raft.node;

import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.loop.RequestAdmission;
import io.balsa.raft.node.loop.RunningMember;
import io.balsa.raft.node.metrics.EntryStage;
import io.balsa.raft.node.metrics.Histogram;
import io.balsa.raft.node.metrics.RaftCounters;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A running member of a Raft group. Applications use it to propose commands and to read.
///
/// Every member accepts proposals and reads, and forwards them to the leader where necessary. While
/// there is no leader, or it is handing over, they wait for one. Results are futures, which
/// complete within the request timeout ([NodeLimits#requestTimeoutNanos]). Callbacks on these
/// futures run on the apply thread, so a slow or blocking callback (`join`) stalls all commands and
/// reads of this member, and is logged as a warning. Run such callbacks on another executor
/// (`thenApplyAsync`).
///
/// @param <R> the result type of a command
public final class Node<R> implements AutoCloseable {
    private final RunningMember<R> runningMember;
    private final RequestAdmission<R> requests;

    private final Await await;
    private final GroupMembership membership;
    private final Trigger trigger;
    private final RuntimeSwitches switches;

    private Node(RunningMember<R> runningMember) {
        this.runningMember = runningMember;
        requests = new RequestAdmission<>(runningMember);
        await = new Await(runningMember, requests);
        membership = new GroupMembership(runningMember, await);
        trigger = new Trigger(runningMember);
        switches = new RuntimeSwitches(runningMember);
    }

    /// Starts a member. It accepts requests immediately, and serves them once it knows a leader.
    ///
    /// @throws java.io.UncheckedIOException if its log, snapshots and state machine are
    ///   inconsistent with each other, or the disk fails
    public static <R> Node<R> start(RaftSetup<R> setup) {
        return new Node<>(RunningMember.start(setup));
    }

    // ---- Requests ----

    /// Proposes a command. The future completes when the command is committed and applied on this
    /// member, or fails with a [RaftException] that says whether it may have been applied.
    ///
    /// @param command the bytes from position to limit. They are copied, so the buffer can be
    ///   reused. To avoid the copy for large commands, see [RequestOptions#uncopied]
    public CompletableFuture<Applied<R>> propose(ByteBuffer command) {
        return propose(command, RequestOptions.DEFAULT);
    }

    /// Proposes a command like [#propose(ByteBuffer)], with options.
    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        return requests.propose(command, options);
    }

    /// Proposes a batch of commands, which must fit into one message ([io.balsa.raft.core.Limits]).
    /// Either all of them are accepted or none, and they are appended consecutively, in this order.
    /// The futures have the same order. If the leader fails, only a prefix may be committed, so
    /// check each future.
    public List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands) {
        return proposeAll(commands, RequestOptions.DEFAULT);
    }

    /// Proposes several commands like [#proposeAll(List)], with options.
    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        return requests.proposeAll(commands, options);
    }

    /// Proposes a command, fire-and-forget. It is applied later, or silently lost if no leader
    /// accepts it. Cheaper than [#propose(ByteBuffer)].
    ///
    /// @return false if it was rejected immediately: it is too large, too many requests are queued,
    ///   or the member has stopped
    public boolean submit(ByteBuffer command) {
        return requests.submit(command);
    }

    /// Reads the state machine. The query runs on the apply thread, so it sees the state between
    /// two commands, and must be fast.
    public <T> CompletableFuture<T> read(Consistency consistency, Supplier<T> query) {
        return read(consistency, query, RequestOptions.DEFAULT);
    }

    /// Reads the state machine like [#read(Consistency, Supplier)], with options. The term in the
    /// options has no effect.
    public <T> CompletableFuture<T> read(
            Consistency consistency, Supplier<T> query, RequestOptions options) {
        return requests.read(consistency, query, options);
    }

    /// Reads this member's state machine without contacting the leader, and reports how stale the
    /// result may be.
    public <T> CompletableFuture<LocalRead<T>> readLocal(Supplier<T> query) {
        return requests.readLocal(query);
    }

    // ---- State ----

    /// The current state of this member, as an immutable value. Very cheap.
    public RaftState state() {
        return runningMember.state();
    }

    /// The members whose applied entries or state differ from this member's; normally empty. A
    /// member that differs from a majority stops: see [#termination].
    public SortedSet<MemberId> divergedFrom() {
        return runningMember.divergedFrom();
    }

    /// The counters of this member since its start.
    public RaftCounters counters() {
        return runningMember.counters();
    }

    /// The latency of each [EntryStage] while this member was the leader. Measured only while
    /// [RuntimeSwitches#stages] is on.
    public Map<EntryStage, Histogram> stages() {
        return runningMember.stages();
    }

    /// The latency of log writes.
    public Histogram diskWrites() {
        return runningMember.diskWrites();
    }

    /// Waits for a state of this member.
    public Await await() {
        return await;
    }

    /// Passes the state to `listener`, now and after every change, until the subscription is
    /// closed.
    ///
    /// All listeners of a member are called on the same thread, one at a time. With a slow listener
    /// or many changes, intermediate states are skipped, but never the latest. The member does not
    /// wait for listeners. Exceptions are logged.
    public Subscription watch(Consumer<RaftState> listener) {
        return runningMember.watch(listener);
    }

    /// Passes the state to `listener`, now and whenever the group changes: its leader, term or
    /// membership, or this leader's set of followers. Unlike [#watch], it has no per-entry cost.
    /// Called on the listener thread.
    public Subscription watchGroup(Consumer<RaftState> listener) {
        return runningMember.watchGroup(listener);
    }

    /// Notifies `listener` when this member gains and loses leadership, on the listener thread (see
    /// [#watch]). If the member is closed while it is the leader, the last call is made on the
    /// closing thread.
    public Subscription onLeadership(LeadershipListener listener) {
        return runningMember.onLeadership(listener);
    }

    /// Passes the state to `listener` whenever the leader known to this member changes or is lost.
    /// Called on the listener thread (see [#watch]).
    public Subscription onLeaderChange(Consumer<RaftState> listener) {
        return runningMember.onLeaderChange(listener);
    }

    // ---- Administration ----

    /// Membership changes and leadership transfer.
    public GroupMembership membership() {
        return membership;
    }

    /// Manual triggers for elections, heartbeats, snapshots and log purges.
    public Trigger trigger() {
        return trigger;
    }

    /// Switches automatic actions on and off.
    public RuntimeSwitches switches() {
        return switches;
    }

    // ---- Shutdown ----

    /// Completes when the member has stopped: normally after [#close], or exceptionally with the
    /// cause if it failed.
    public CompletableFuture<Void> termination() {
        return runningMember.termination().copy();
    }

    /// Completes with the cause as soon as the member fails. [#termination] completes only after
    /// shutdown has finished, which a hung disk can delay.
    public CompletableFuture<Throwable> failure() {
        return runningMember.failure().copy();
    }

    /// Stops the member like [#close], but first transfers leadership if it is the leader, so that
    /// the group does not have to wait for an election timeout. Also waits for a transfer that is
    /// already in progress. Completes when the member has stopped.
    ///
    /// @param timeout how long to wait for the transfer before stopping anyway
    public CompletableFuture<Void> shutdown(Duration timeout) {
        var steppedDown =
                await.until(
                        "this member to step down",
                        state -> !(state.role() instanceof Role.Leader),
                        timeout);
        var _ =
                membership
                        .transferLeadershipIfLeader()
                        .whenComplete((_, rejection) -> {
                            if (rejection != null && !isTransferInProgress(rejection)) {
                                steppedDown.completeExceptionally(rejection);
                            }
                        });
        var _ = steppedDown.whenComplete((_, _) -> close());
        return termination();
    }

    private static boolean isTransferInProgress(Throwable rejection) {
        return rejection instanceof RaftException.ChangeRejected rejected
                && rejected.reason() instanceof ChangeRejection.Transferring;
    }

    /// Stops the member and closes its stores and its link. Pending requests fail with
    /// [RaftException.Stopped].
    @Override
    public void close() {
        runningMember.stop();
    }

    /// The result of a local read, and how stale it may be.
    ///
    /// @param appliedIndex the last entry that was applied to the state
    /// @param commitIndex the commit index known to this member; the result is behind by at least
    ///   the difference
    /// @param leaderContactAgeNanos the time in nanoseconds since this member last heard from a
    ///   leader or, as leader, from a quorum; it may have missed later commits. [Long#MAX_VALUE]
    ///   for never
    public record LocalRead<T>(
            T result, long appliedIndex, long commitIndex, long leaderContactAgeNanos) {}
}
