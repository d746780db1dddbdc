package io.balsa.raft.node.member;

import io.balsa.base.Histogram;
import io.balsa.base.thread.Callbacks;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.RuntimeSwitches;
import io.balsa.raft.Subscription;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Switches;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.RaftCounters;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.loop.Inbox.OperatorRequest;
import io.balsa.raft.node.loop.NodeLifecycle;
import io.balsa.raft.node.loop.RequestAdmission;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.spi.DiskSpace;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A running member: the implementation of `RaftNode` and of [RaftMember], with what only a managed
/// member and the test kit need. All of them start it with [#start].
public final class Node<R> implements RaftMember<R> {
    private final NodeLifecycle<R> lifecycle;
    private final RequestAdmission<R> requests;

    private final NodeAwait await;
    private final NodeMembership membership;
    private final NodeTrigger trigger;
    private final NodeSwitches switches;

    private Node(NodeLifecycle<R> lifecycle) {
        this.lifecycle = lifecycle;
        requests = new RequestAdmission<>(lifecycle);
        await = new NodeAwait(lifecycle, requests);
        membership = new NodeMembership(lifecycle, requests, await);
        trigger = new NodeTrigger(lifecycle);
        switches = new NodeSwitches(lifecycle);
    }

    /// Starts a member. It accepts requests immediately, and serves them once it knows a leader.
    ///
    /// @throws java.io.UncheckedIOException if its log, snapshots and state machine are
    ///   inconsistent with each other, or the disk fails
    public static <R> Node<R> start(RaftSetup<R> setup) {
        var machine = StateMachineAdapter.of(setup.machine());
        return start(setup.withMachine(machine), machine.applied());
    }

    /// Starts a member without calling the application's code.
    ///
    /// @param setup with a [StateMachineAdapter]
    /// @param applied what that has returned from [StateMachineAdapter#applied]
    public static <R> Node<R> start(RaftSetup<R> setup, EntryId applied) {
        return new Node<>(NodeLifecycle.start(setup, applied, true));
    }

    /// Like [#start(RaftSetup)], but with [RuntimeSwitches#receive] off from the beginning.
    public static <R> Node<R> startWithoutReceiving(RaftSetup<R> setup) {
        var machine = StateMachineAdapter.of(setup.machine());
        return new Node<>(
                NodeLifecycle.start(setup.withMachine(machine), machine.applied(), false));
    }

    // ---- Requests ----

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command) {
        return propose(command, RequestOptions.DEFAULT);
    }

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        return requests.propose(command, options);
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands) {
        return proposeAll(commands, RequestOptions.DEFAULT);
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        return requests.proposeAll(commands, options);
    }

    @Override
    public boolean submit(ByteBuffer command) {
        return requests.submit(command);
    }

    @Override
    public <T> CompletableFuture<T> read(Consistency consistency, Callable<T> query) {
        return read(consistency, query, RequestOptions.DEFAULT);
    }

    @Override
    public <T> CompletableFuture<T> read(
            Consistency consistency, Callable<T> query, RequestOptions options) {
        return read(consistency, query, options, null);
    }

    /// Runs the query on `reader` instead of the apply thread, if that thread is idle. This saves a
    /// thread wake-up when `reader` also handles the result. The query still has exclusive access.
    ///
    /// @param reader must accept a task without blocking, and must not run it on the calling
    ///   thread, which may be the member's event loop
    public <T> CompletableFuture<T> read(
            Consistency consistency,
            Callable<T> query,
            RequestOptions options,
            @Nullable Executor reader) {
        return requests.read(consistency, query, options, reader);
    }

    @Override
    public <T> CompletableFuture<LocalRead<T>> readLocal(Callable<T> query) {
        return requests.readLocal(query);
    }

    @Override
    public RequestId newRequestId() {
        return new RequestId(UUID.randomUUID(), 0, Math.max(1, state().commitIndex()));
    }

    // ---- State ----

    @Override
    public RaftState state() {
        return lifecycle.state();
    }

    @Override
    public SortedSet<MemberId> divergedFrom() {
        return lifecycle.divergedFrom();
    }

    /// The identity of its group; [Charter#NO_IDENTITY] until it knows that.
    public long identity() {
        return lifecycle.gate().charter().identity();
    }

    @Override
    public DiskSpace diskSpace() {
        return lifecycle.setup().environment().driver().disk();
    }

    /// The counters of this member since its start.
    public RaftCounters counters() {
        return lifecycle.counters();
    }

    /// The latency of each [EntryStage] while this member was the leader. Measured only while
    /// [RuntimeSwitches#stages] is on.
    public Map<EntryStage, Histogram> stages() {
        return lifecycle.stages();
    }

    /// The memory of the entries that wait for the disk.
    public long unwrittenBytes() {
        return lifecycle.unwrittenBytes();
    }

    /// The latency of log writes.
    public Histogram diskWrites() {
        return lifecycle.diskWrites();
    }

    @Override
    public NodeAwait await() {
        return await;
    }

    /// Like [#listen], but also after every change of the log's positions, which is expensive.
    public Subscription watch(Consumer<RaftState> listener) {
        return lifecycle.listeners().add(listener, true);
    }

    @Override
    public Subscription listen(Consumer<RaftState> listener) {
        return lifecycle.listeners().add(listener, false);
    }

    // ---- Administration ----

    @Override
    public NodeMembership membership() {
        return membership;
    }

    @Override
    public NodeTrigger trigger() {
        return trigger;
    }

    @Override
    public NodeSwitches switches() {
        return switches;
    }

    // ---- Shutdown ----

    @Override
    public CompletableFuture<Void> termination() {
        return Callbacks.detach(lifecycle.termination(), lifecycle.setup().environment().runtime());
    }

    /// Completes with the cause as soon as the member fails. [#termination] completes only after
    /// shutdown has finished, which a hung disk can delay.
    public CompletableFuture<Throwable> failure() {
        return lifecycle.failure().copy();
    }

    @Override
    public CompletableFuture<Void> shutdown(Duration timeout) {
        var steppedDown =
                await.onLoop(
                        "this member to step down",
                        state -> !(state.role() instanceof Role.Leader),
                        timeout);
        var unused =
                membership
                        .transferLeadershipIfLeader()
                        .whenComplete((result, rejection) -> {
                            if (rejection != null && !isTransferInProgress(rejection)) {
                                steppedDown.completeExceptionally(rejection);
                            }
                        });
        var ignored = steppedDown.whenComplete((result, thrown) -> stop());
        return termination();
    }

    private static boolean isTransferInProgress(Throwable rejection) {
        return rejection instanceof RaftException.ChangeRejected rejected
                && rejected.reason() instanceof ChangeRejection.Transferring;
    }

    /// Begins to stop, without waiting.
    public void stop() {
        lifecycle.stop();
    }

    /// Completes when the state machine is no longer used. That is before [#termination], unless
    /// its code hangs.
    public CompletableFuture<Void> released() {
        return lifecycle.released();
    }

    /// Closes `resources` once the member has stopped, or now if it already has.
    public void closeAfterwards(OpenResources resources) {
        lifecycle.resources().add(resources);
        if (lifecycle.termination().isDone()) {
            resources.close();
        }
    }

    @Override
    public void close() {
        lifecycle.close();
    }

    /// The [RuntimeSwitches] of a [Node].
    public static final class NodeSwitches implements RuntimeSwitches {
        private final NodeLifecycle<?> lifecycle;
        private final OperatorRequest order;
        private volatile Switches switches = Switches.ON;

        NodeSwitches(NodeLifecycle<?> lifecycle) {
            this.lifecycle = lifecycle;
            order = new OperatorRequest(lifecycle.inbox(), () -> new Event.SwitchesSet(switches));
        }

        @Override
        public synchronized void elect(boolean isOn) {
            set(new Switches(isOn, switches.heartbeat(), switches.promote()));
        }

        @Override
        public synchronized void heartbeat(boolean isOn) {
            set(new Switches(switches.elect(), isOn, switches.promote()));
        }

        @Override
        public synchronized void promote(boolean isOn) {
            if (isOn != switches.promote()) {
                set(new Switches(switches.elect(), switches.heartbeat(), isOn));
            }
        }

        @Override
        public void receive(boolean isOn) {
            lifecycle.receive(isOn);
        }

        @Override
        public void stages(boolean isOn) {
            lifecycle.measureStages(isOn);
        }

        private void set(Switches switches) {
            this.switches = switches;
            order.submit();
        }
    }
}
