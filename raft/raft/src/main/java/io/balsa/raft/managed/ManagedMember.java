package io.balsa.raft.managed;

import io.balsa.base.Histogram;
import io.balsa.raft.Applied;
import io.balsa.raft.Await;
import io.balsa.raft.Consistency;
import io.balsa.raft.GroupMembership;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.RuntimeSwitches;
import io.balsa.raft.StateMachine;
import io.balsa.raft.Subscription;
import io.balsa.raft.Trigger;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.metrics.RaftCounters;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.ObserverList;
import io.balsa.raft.peer.PeerMessages;
import io.balsa.raft.spi.DiskSpace;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A member that runs on data and a port which the application has opened.
///
///     var member = ManagedMember.of(machine).id(1).directory(directory).start(data, port);
///     member.switches().receive(true);
///
/// It begins with [RuntimeSwitches#receive] off, so that the application can compare its data with
/// that of the others first. It closes the data when it stops, but not the port or the directory.
///
/// @param <R> the result type of a command
public final class ManagedMember<R> implements RaftMember<R> {
    private final Node<R> node;
    private final PeerMessages messages;
    private final ObserverList observers;
    private final SnapshotStore snapshots;

    ManagedMember(
            Node<R> node, PeerMessages messages, ObserverList observers, SnapshotStore snapshots) {
        this.node = node;
        this.messages = messages;
        this.observers = observers;
        this.snapshots = snapshots;
    }

    /// Configures a member that replicates `machine`.
    public static <R> ManagedMemberBuilder<R> of(StateMachine<R> machine) {
        return new ManagedMemberBuilder<>(machine);
    }

    /// Runs the query on `reader` instead of the apply thread, if that thread is idle. This saves a
    /// thread wake-up when `reader` also handles the result. The query still has exclusive access.
    ///
    /// @param reader must accept a task without blocking, and must not run it on the calling
    ///   thread, which may be the member's event loop. Null for the apply thread
    public <T> CompletableFuture<T> read(
            Consistency consistency,
            Callable<T> query,
            RequestOptions options,
            @Nullable Executor reader) {
        return node.read(consistency, query, options, reader);
    }

    /// Like [#listen], but also after every change of the log's positions, which is expensive.
    public Subscription watch(Consumer<RaftState> listener) {
        return node.watch(listener);
    }

    /// The application's own messages to and from the other members. They arrive even while
    /// [RuntimeSwitches#receive] is off.
    public PeerMessages messages() {
        return messages;
    }

    /// Completes with the cause as soon as the member fails. [#termination] completes only after
    /// its shutdown has finished, which a hung disk can delay.
    public CompletableFuture<Throwable> failure() {
        return node.failure();
    }

    // ---- Metrics ----

    /// Adds an observer. One that must see the log being replayed goes to
    /// [ManagedMemberBuilder#observer].
    public void observe(MemberObserver observer) {
        observers.add(observer);
    }

    /// The counters of this member since its start.
    public RaftCounters counters() {
        return node.counters();
    }

    /// The latency of each [EntryStage] while this member was the leader. Measured only while
    /// [RuntimeSwitches#stages] is on.
    public Map<EntryStage, Histogram> stages() {
        return node.stages();
    }

    /// The latency of log writes.
    public Histogram diskWrites() {
        return node.diskWrites();
    }

    /// The memory of the entries that wait for the disk.
    public long unwrittenBytes() {
        return node.unwrittenBytes();
    }

    /// What the latest snapshot consists of.
    public SnapshotChain snapshotChain() {
        return snapshots.chain();
    }

    // ---- Recovery ----

    /// Supports no candidate whose log ends before `committed`, including this member, until the
    /// next call. A member whose disk was rolled back cannot tell that by itself, and would help to
    /// elect a leader that lacks committed entries.
    ///
    /// @param committed an entry that another member knows to be committed. While you are still
    ///   asking, pass [io.balsa.raft.model.Ballot#UNKNOWN]: it rules out every candidate until a
    ///   new leader makes contact, or a leader has resent what this member has lost
    public void requireEntry(EntryId committed) {
        node.trigger().requireEntry(committed);
    }

    /// Tells a member that has restarted which of its entries are committed. It then applies those
    /// before a snapshot replaces them.
    public void recallCommit(EntryId committed) {
        node.trigger().recallCommit(committed);
    }

    /// Reads a part of another member's state file ([io.balsa.raft.spi.StateFiles#read]), to repair
    /// this member's. Works between any two members, and needs no leader.
    ///
    /// Completes with the bytes, which are fewer at the end of the file. Fails with an
    /// [java.io.IOException] if that member cannot read them or does not respond. Callbacks must
    /// not block.
    ///
    /// @param bytes at most [io.balsa.raft.spi.StateFiles#BLOCK_BYTES_MAX]
    public CompletableFuture<ByteBuffer> readFile(
            MemberId from, String file, long position, int bytes) {
        return node.trigger().readFile(from, file, position, bytes);
    }

    /// Makes a follower request its leader's latest snapshot, although it has the log. It restores
    /// that snapshot if it is beyond its log, or if it is stuck at an earlier entry
    /// (`StateUnavailableException`).
    public void fetchSnapshot() {
        node.trigger().fetchSnapshot();
    }

    // ---- As any member ----

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command) {
        return node.propose(command);
    }

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        return node.propose(command, options);
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands) {
        return node.proposeAll(commands);
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        return node.proposeAll(commands, options);
    }

    @Override
    public boolean submit(ByteBuffer command) {
        return node.submit(command);
    }

    @Override
    public <T> CompletableFuture<T> read(Consistency consistency, Callable<T> query) {
        return node.read(consistency, query);
    }

    @Override
    public <T> CompletableFuture<T> read(
            Consistency consistency, Callable<T> query, RequestOptions options) {
        return node.read(consistency, query, options);
    }

    @Override
    public <T> CompletableFuture<LocalRead<T>> readLocal(Callable<T> query) {
        return node.readLocal(query);
    }

    @Override
    public RequestId newRequestId() {
        return node.newRequestId();
    }

    @Override
    public RaftState state() {
        return node.state();
    }

    @Override
    public SortedSet<MemberId> divergedFrom() {
        return node.divergedFrom();
    }

    @Override
    public DiskSpace diskSpace() {
        return node.diskSpace();
    }

    @Override
    public Await await() {
        return node.await();
    }

    @Override
    public Subscription listen(Consumer<RaftState> listener) {
        return node.listen(listener);
    }

    @Override
    public GroupMembership membership() {
        return node.membership();
    }

    @Override
    public Trigger trigger() {
        return node.trigger();
    }

    @Override
    public RuntimeSwitches switches() {
        return node.switches();
    }

    @Override
    public CompletableFuture<Void> termination() {
        return node.termination();
    }

    @Override
    public CompletableFuture<Void> shutdown(Duration timeout) {
        return node.shutdown(timeout);
    }

    @Override
    public void close() {
        node.close();
    }
}
