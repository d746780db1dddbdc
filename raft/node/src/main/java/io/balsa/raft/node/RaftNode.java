package io.balsa.raft.node;

import io.balsa.raft.core.ChangeRejection;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Role;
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

/// A running member of a group. Programs use it to propose commands and to read.
///
/// Every member accepts proposals and reads, and forwards to the leader what only the leader can
/// decide. Answers are futures, and each completes in time ([NodeLimits#requestTimeoutNanos]).
/// Callbacks on these futures run on the thread that applies commands. If a callback takes long or
/// waits (`join`), all commands and reads of this member wait, too. So use another thread for that
/// (`thenApplyAsync`). The log warns when it happens.
///
/// @param <R> what applying a command results in
public final class RaftNode<R> implements AutoCloseable {
    private final RunningMember<R> runningMember;
    private final RequestAdmission<R> requests;

    private final Await await;
    private final GroupMembership membership;
    private final Trigger trigger;
    private final RuntimeSwitches switches;

    private RaftNode(RunningMember<R> runningMember) {
        this.runningMember = runningMember;
        requests = new RequestAdmission<>(runningMember);
        await = new Await(runningMember, requests);
        membership = new GroupMembership(runningMember, await);
        trigger = new Trigger(runningMember);
        switches = new RuntimeSwitches(runningMember);
    }

    /// Starts a member. It accepts requests at once, and answers them when it knows a leader.
    ///
    /// @throws java.io.UncheckedIOException when its log, its snapshots and its state machine's
    ///   data do not fit together, or the disk fails
    public static <R> RaftNode<R> start(RaftSetup<R> setup) {
        return new RaftNode<>(RunningMember.start(setup));
    }

    // ---- Requests ----

    /// Proposes a command. The future completes when the command is committed and applied on this
    /// member, or with a [RaftException] that says whether it may have happened.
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

    /// Proposes several commands together, at most as many as [io.balsa.raft.core.Limits] allow in
    /// one message. Either all of them are accepted or none, and they follow each other in the log
    /// in this order. The answers have the same order. If the leader is lost, the first ones may be
    /// committed and the others not, so check each answer.
    public List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands) {
        return proposeAll(commands, RequestOptions.DEFAULT);
    }

    /// Proposes several commands like [#proposeAll(List)], with options.
    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        return requests.proposeAll(commands, options);
    }

    /// Proposes a command without waiting for an answer. It is applied later, or lost without
    /// notice if no leader accepts it. Cheaper than a proposal with an answer.
    ///
    /// @return false if it was refused at once: it is too large, too many requests are waiting, or
    ///   the member has ended
    public boolean submit(ByteBuffer command) {
        return requests.submit(command);
    }

    /// Reads the state machine. The question runs on the apply lane, so it sees the state between
    /// two commands, and must be fast.
    public <T> CompletableFuture<T> read(Consistency consistency, Supplier<T> question) {
        return read(consistency, question, RequestOptions.DEFAULT);
    }

    /// Reads the state machine like [#read(Consistency, Supplier)], with options. The term in the
    /// options has no effect.
    public <T> CompletableFuture<T> read(
            Consistency consistency, Supplier<T> question, RequestOptions options) {
        return requests.read(consistency, question, options);
    }

    /// Reads the state machine of this member as it is now, and says how far it may be behind.
    public <T> CompletableFuture<LocalRead<T>> readLocal(Supplier<T> question) {
        return requests.readLocal(question);
    }

    // ---- State ----

    /// The present state of this member, as an immutable value. Very cheap.
    public RaftState state() {
        return runningMember.state();
    }

    /// The members that have applied other entries than this one, or have another state. Empty if
    /// all is well. If a majority contradicts this member, it stops: see [#termination].
    public SortedSet<MemberId> divergedFrom() {
        return runningMember.divergedFrom();
    }

    /// The counters of this member since its start.
    public RaftCounters counters() {
        return runningMember.counters();
    }

    /// The times that entries took from stage to stage while this member led. Measured only while
    /// [RuntimeSwitches#stages] is on.
    public Map<EntryStage, Histogram> stages() {
        return runningMember.stages();
    }

    /// The times of writes to the log.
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
    /// All listeners of a member are called on the same lane, one at a time. With a slow listener
    /// or many changes, intermediate states are skipped, but never the latest. The member does not
    /// wait for listeners. Exceptions are logged.
    public Subscription watch(Consumer<RaftState> listener) {
        return runningMember.watch(listener);
    }

    /// Passes the state to `listener`, now and whenever the group changes: its leader, term or
    /// membership, or the followers of this leader. Unlike [#watch], this costs nothing for each
    /// entry. Called on the lane of all listeners.
    public Subscription watchGroup(Consumer<RaftState> listener) {
        return runningMember.watchGroup(listener);
    }

    /// Tells `listener` when this member starts and stops leading, on the lane of all listeners
    /// (see [#watch]). If the member is closed while it leads, the last call comes on the closing
    /// thread.
    public Subscription onLeadership(LeadershipListener listener) {
        return runningMember.onLeadership(listener);
    }

    /// Passes the state to `listener` whenever the group has another leader, or none, as far as
    /// this member knows. Called on the lane of all listeners (see [#watch]).
    public Subscription onLeaderChange(Consumer<RaftState> listener) {
        return runningMember.onLeaderChange(listener);
    }

    // ---- Administration ----

    /// The members of the group and its leader.
    public GroupMembership membership() {
        return membership;
    }

    /// Triggers actions now.
    public Trigger trigger() {
        return trigger;
    }

    /// Switches automatic actions on and off.
    public RuntimeSwitches switches() {
        return switches;
    }

    // ---- Shutdown ----

    /// Completes when the member has ended: normally after [#close], or exceptionally with the
    /// reason if it had to stop by itself.
    public CompletableFuture<Void> termination() {
        return runningMember.termination().copy();
    }

    /// Completes with the reason as soon as the member has to stop by itself. [#termination]
    /// completes later, when everything has ended, which a hanging disk can delay.
    public CompletableFuture<Throwable> failure() {
        return runningMember.failure().copy();
    }

    /// Ends the member like [#close], but transfers leadership first if it leads, so that the group
    /// continues without an election timeout. It also waits for a transfer that is in progress.
    /// Completes when the member has ended.
    ///
    /// @param patience how long to wait for the transfer; then the member ends in any case
    public CompletableFuture<Void> shutdown(Duration patience) {
        var handedOver =
                await.until(
                        "the end of its leadership",
                        state -> !(state.role() instanceof Role.Leader),
                        patience);
        var _ =
                membership
                        .transferLeadershipIfLeader()
                        .whenComplete((_, refusal) -> {
                            if (refusal != null && !isUnderWay(refusal)) {
                                handedOver.completeExceptionally(refusal);
                            }
                        });
        var _ = handedOver.whenComplete((_, _) -> close());
        return termination();
    }

    private static boolean isUnderWay(Throwable refusal) {
        return refusal instanceof RaftException.ChangeRejected refused
                && refused.reason() instanceof ChangeRejection.Transferring;
    }

    /// Ends the member, and closes its stores and its link. Open requests fail with
    /// [RaftException.Stopped].
    @Override
    public void close() {
        runningMember.stop();
    }

    /// The answer to a local read, and how far it may be behind.
    ///
    /// @param appliedIndex the last entry that was applied to the state
    /// @param commitIndex the commit index that this member knows; the answer is behind by at least
    ///   the difference
    /// @param leaderContactAgeNanos the time in nanoseconds since this member heard from a leader,
    ///   or led with a quorum; it may not know what was committed since then. [Long#MAX_VALUE] for
    ///   never
    public record LocalRead<T>(
            T result, long appliedIndex, long commitIndex, long leaderContactAgeNanos) {}
}
