package io.balsa.raft;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.DiskSpace;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A running member of a Raft group. Applications use it to propose commands and to read.
///
/// Every member accepts proposals and reads, and forwards them to the leader where necessary. While
/// there is no leader, or it is handing over, they wait for one. Results are futures, which
/// complete within the request timeout ([HostBuilder#requestTimeout]). Callbacks on these futures
/// run on the apply thread, so a slow or blocking callback (`join`) stalls all commands and reads
/// of this member, and is logged as a warning. Run such callbacks on another executor
/// (`thenApplyAsync`). Thread-safe.
///
/// @param <R> the result type of a command
public interface RaftNode<R> {
    /// Proposes a command. The future completes when the command is committed and applied on this
    /// member, or fails with a [RaftException] that says whether it may have been applied.
    ///
    /// @param command the bytes from position to limit. They are copied, so the buffer can be
    ///   reused. To avoid the copy for large commands, see [RequestOptions#uncopied]
    CompletableFuture<Applied<R>> propose(ByteBuffer command);

    /// Proposes a command like [#propose(ByteBuffer)], with options.
    CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options);

    /// Proposes a batch of commands, which must fit into one message: 4,096 commands and 1 MiB.
    /// Either all of them are accepted or none, and they are appended consecutively, in this order.
    /// The futures have the same order. If the leader fails, only a prefix may be committed, so
    /// check each future.
    List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands);

    /// Proposes several commands like [#proposeAll(List)], with options.
    List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options);

    /// Proposes a command, fire-and-forget. It is applied later, or silently lost if no leader
    /// accepts it. Cheaper than [#propose(ByteBuffer)].
    ///
    /// @return false if it was rejected immediately: it is too large, too many requests are queued,
    ///   or the member has stopped
    boolean submit(ByteBuffer command);

    /// Reads the state machine. The query runs on the apply thread, so it sees the state between
    /// two commands, and must be fast. If it throws, only this read fails.
    <T> CompletableFuture<T> read(Consistency consistency, Callable<T> query);

    /// Reads the state machine like [#read(Consistency, Callable)], with options. The term in the
    /// options has no effect.
    <T> CompletableFuture<T> read(
            Consistency consistency, Callable<T> query, RequestOptions options);

    /// Reads this member's state machine without contacting the leader, and reports how stale the
    /// result may be.
    <T> CompletableFuture<LocalRead<T>> readLocal(Callable<T> query);

    /// The id for the first command of a new session: see [RequestOptions#exactlyOnce(RequestId)].
    /// It costs nothing, but each session takes memory on every member, so use one for each client.
    RequestId newRequestId();

    /// The current state of this member, as an immutable value. Very cheap.
    RaftState state();

    /// The members whose applied entries or state differ from this member's; normally empty. A
    /// member that differs from a majority stops: see [#termination].
    SortedSet<MemberId> divergedFrom();

    /// The space on this member's disk. The replicas of a host share one.
    default DiskSpace diskSpace() {
        throw new UnsupportedOperationException("only Balsa's own implementations have this");
    }

    /// Waits for a state of this member.
    Await await();

    /// Passes the state to `listener`, now and whenever more than the positions in the log has
    /// changed: the leader, the term, the membership, or this member's health. The last state is
    /// [RaftState.ApplyState#STOPPED], in which the member does not lead.
    ///
    /// A member's listeners are called one at a time, and the member does not wait for them. A slow
    /// one skips states, but never the latest; so a new term means a new leadership, even if
    /// [RaftState#isLeader] is true before and after.
    Subscription listen(Consumer<RaftState> listener);

    /// Membership changes and leadership transfer.
    GroupMembership membership();

    /// Manual triggers for elections, heartbeats, snapshots and log purges.
    Trigger trigger();

    /// Switches automatic actions on and off.
    RuntimeSwitches switches();

    /// Completes when the member has stopped: normally after a close, or exceptionally with the
    /// cause if it failed.
    CompletableFuture<Void> termination();

    /// The result of a local read, and how stale it may be.
    ///
    /// @param appliedIndex the last entry that was applied to the state
    /// @param commitIndex the commit index known to this member; the result is behind by at least
    ///   the difference
    /// @param leaderContactAgeNanos the time in nanoseconds since this member last heard from a
    ///   leader or, as leader, from a quorum; it may have missed later commits. [Long#MAX_VALUE]
    ///   for never
    record LocalRead<T>(
            T result, long appliedIndex, long commitIndex, long leaderContactAgeNanos) {}
}
