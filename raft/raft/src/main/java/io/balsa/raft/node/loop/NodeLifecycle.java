package io.balsa.raft.node.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.Histogram;
import io.balsa.base.Lane;
import io.balsa.base.thread.Callbacks;
import io.balsa.base.thread.FailFastRuntime;
import io.balsa.base.thread.OpenResources;
import io.balsa.base.time.Nanos;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.core.Event;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.metrics.RaftCounters;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.DivergedException;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.DivergenceCheck;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.node.read.StateListeners;
import io.balsa.raft.node.read.StateWaits;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.snapshot.SnapshotLanes;
import io.balsa.raft.node.version.LabelledTransport;
import io.balsa.raft.node.version.StoredCharter;
import io.balsa.raft.node.version.VersionGate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/// The implementation behind `Node`: wires up a member's lanes, and starts and stops them.
public final class NodeLifecycle<R> {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    private final RaftSetup<R> setup;
    private final Inbox<R> inbox;
    private final NodeMetrics metrics;
    private final Lanes<R> lanes;
    private final EventLoop<R> loop;
    private final Lane loopLane;
    private final FailFastRuntime runtime;
    private final StateMachineAdapter<R> machine;
    private final VersionGate gate;
    private final OpenResources resources = new OpenResources();

    /// Completes when the state machine is no longer used.
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private final AtomicBoolean isStopping = new AtomicBoolean();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final CompletableFuture<Throwable> reportedFailure = new CompletableFuture<>();
    private final CompletableFuture<Void> termination = new CompletableFuture<>();

    private volatile boolean isListening;
    private volatile boolean receives;

    private NodeLifecycle(RaftSetup<R> given, EntryId applied) {
        runtime = new FailFastRuntime(given.environment().runtime(), this::fail);
        machine = StateMachineAdapter.of(given.machine());
        setup = given.on(runtime).withMachine(machine);
        var environment = setup.environment();
        metrics =
                new NodeMetrics(
                        setup.member(),
                        setup.timing(),
                        environment.runtime()::now,
                        environment.observer());
        inbox =
                new Inbox<>(
                        setup.nodeLimits(),
                        metrics,
                        this::isGathering,
                        this::wakeLoop,
                        environment.driver());
        var resumed = machine.runsAhead() ? RestoredState.resumable(environment, applied) : applied;
        var restoredState = RestoredState.of(setup, resumed);
        gate =
                new VersionGate(
                        setup,
                        StoredCharter.find(setup, restoredState.state(), restoredState.sizes()));
        var transport = new LabelledTransport(setup, gate, this::onVersionCheck);
        var link = metrics.counting(transport.join(setup.group(), new MessageReceiver()));
        var snapshots =
                new SnapshotBuilder(
                        environment.snapshots(), setup.snapshots().policy(), this::report);
        snapshots.countApplied(restoredState.state(), restoredState.sizes());
        var cache =
                new EntryCache(
                        restoredState.state().log().lastIndex(),
                        setup.nodeLimits().entryCacheBytesMax());
        var reader = new LogReader(environment, cache, link, this::fail);
        var applier =
                new Applier<>(
                        setup, gate, restoredState.state(), snapshots, reader, reader, this::fail);
        if (!resumed.equals(applied)) {
            applier.startAhead(applied);
        }
        var divergence = new DivergenceCheck(setup, link, applier, metrics.counterRecorder());
        var writer =
                new DiskWriter(
                        environment,
                        setup.versions().directory(),
                        link,
                        inbox,
                        metrics,
                        this::fail);

        var apply = new SnapshotLanes.ApplyLane(applier::considerSnapshot, applier::appliedIndex);
        var snapshotLanes =
                new SnapshotLanes(
                        setup, snapshots, link, this::report, () -> state().term(), apply);
        lanes = new Lanes<>(link, applier, divergence, writer, reader, snapshotLanes);
        loop = new EventLoop<>(setup, gate, restoredState, inbox, lanes, metrics);
        loopLane = environment.runtime().nonBlockingLane("loop", this::runIteration);
        applier.onRun(this::onApplied);
        applier.onRestoring(bytes ->
                metrics.counterRecorder().count(RaftCounter.SNAPSHOTS_RESTORED_BYTES, bytes));
        applier.onUnusableSnapshot(() -> fetchSnapshot(true));
    }

    private void report(Event event) {
        inbox.put(new Inbox.Item.LaneEvent<>(event));
    }

    /// Starts a member.
    ///
    /// @param applied see [StateMachineAdapter#applied]
    /// @param receives see [#receive]
    public static <R> NodeLifecycle<R> start(
            RaftSetup<R> setup, EntryId applied, boolean receives) {
        var lifecycle = new NodeLifecycle<>(setup, applied);
        lifecycle.receives = receives;
        lifecycle.inbox.put(new Inbox.Item.Start<>());
        lifecycle.lanes.snapshots().begin();
        lifecycle.isListening = true;
        return lifecycle;
    }

    /// Sets whether the messages of other members are processed, or dropped.
    public void receive(boolean isOn) {
        receives = isOn;
    }

    public RaftSetup<R> setup() {
        return setup;
    }

    public VersionGate gate() {
        return gate;
    }

    /// Asks `members` for their versions, which then appear in the [#gate].
    public void checkVersions(Collection<MemberId> members) {
        for (var member : members) {
            if (!member.equals(setup.member())) {
                lanes.link().send(member, new PeerMessage.VersionCheck(false));
            }
        }
    }

    private void onVersionCheck() {
        if (isListening) {
            wakeLoop();
        }
    }

    public long unwrittenBytes() {
        return loop.unwrittenBytes();
    }

    /// The entry point for all input to the event loop.
    public Inbox<R> inbox() {
        return inbox;
    }

    NodeMetrics metrics() {
        return metrics;
    }

    public long now() {
        return setup.environment().runtime().now();
    }

    public RaftState state() {
        return loop.statePublisher().state();
    }

    public SortedSet<MemberId> divergedFrom() {
        return lanes.divergence().divergedFrom();
    }

    public RaftCounters counters() {
        return metrics.counterRecorder().counters();
    }

    public Map<EntryStage, Histogram> stages() {
        return metrics.stages().histograms();
    }

    public void measureStages(boolean isOn) {
        metrics.stages().set(isOn);
    }

    public Histogram diskWrites() {
        return metrics.diskWrites();
    }

    public CompletableFuture<EntryId> takeSnapshot() {
        return lanes.snapshots().take();
    }

    public CompletableFuture<ByteBuffer> readFile(MemberId from, PeerMessage.BlockRequest request) {
        return lanes.snapshots().traffic().read(from, request);
    }

    public CompletableFuture<EntryId> exportSnapshot(Path archive) {
        return lanes.snapshots().export(archive);
    }

    /// Asks the leader for its snapshot.
    ///
    /// @param isDamaged whether this member's latest snapshot is useless
    public void fetchSnapshot(boolean isDamaged) {
        var state = state();
        var leader = state.leader();
        if (leader != null && !leader.equals(setup.member())) {
            lanes.snapshots().traffic().fetch(leader, state.term(), isDamaged);
        }
    }

    /// Completes `future` with the first state that meets `condition`, or fails it on timeout.
    public void awaitState(
            String what,
            Predicate<RaftState> condition,
            long timeoutNanos,
            CompletableFuture<RaftState> future) {
        var deadline = Nanos.after(now(), timeoutNanos);
        var wait = new StateWaits.Wait(what, condition, timeoutNanos, deadline, future);
        inbox.put(new Inbox.Item.AwaitState<>(wait));
    }

    public StateListeners listeners() {
        return loop.statePublisher().listeners();
    }

    /// Reads the current state of the state machine.
    void read(PendingRequest.Read<?> query) {
        lanes.applier().read(0, List.of(query));
        if (lanes.applier().hasWork()) {
            lanes.applier().wake();
        }
        loop.onLocalRead();
        if (isStopping.get()) {
            query.fail(stopped(false));
        }
    }

    // ---- Lanes ----

    private void wakeLoop() {
        loopLane.wake();
    }

    private boolean isGathering() {
        return loop.isGathering();
    }

    private void runIteration() {
        loopLane.wakeAt(loop.runIteration());
        if (loop.isGathering() ? inbox.isCutShort() : !inbox.isEmpty()) {
            loopLane.wake();
        }
    }

    /// Called after each run of the apply lane. Wakes the lanes that wait for applied entries.
    private void onApplied() {
        var now = now();
        lanes.applier().wakeAt(lanes.divergence().run(now));
        metrics.stages().onApplied(now);
        lanes.snapshots().onApplied();
        metrics.counterRecorder()
                .count(RaftCounter.ENTRIES_APPLIED, lanes.applier().takeAppliedCommands());
        if (loop.statePublisher().isFollowed() || loop.isGathering() || loop.hasStaleApplyState()) {
            loopLane.wake();
        }
    }

    // ---- Shutdown ----

    public CompletableFuture<Void> termination() {
        return termination;
    }

    public CompletableFuture<Void> released() {
        return released;
    }

    /// What is closed after the member.
    public OpenResources resources() {
        return resources;
    }

    public CompletableFuture<Throwable> failure() {
        return reportedFailure;
    }

    private void fail(Throwable reason) {
        try {
            if (failure.compareAndSet(null, reason)) {
                // Reported before it is logged, because logging may hang.
                reportedFailure.complete(reason);
                logEnd(reason);
            }
        } finally {
            stop(); // Even if logging runs out of memory.
        }
    }

    private void logEnd(Throwable reason) {
        var log = setup.environment().logger(LOG);
        if (reason instanceof DivergedException) {
            log.error("member {} is stopping: {}", setup.member(), reason.getMessage());
        } else {
            log.error(
                    "member {} is stopping: {}. Its data is unchanged: fix the cause,"
                            + " then restart it",
                    setup.member(),
                    described(reason),
                    reason);
        }
    }

    /// Begins to stop, on another thread: the caller's may be interrupted, or one of this member's.
    public void stop() {
        if (isStopping.compareAndSet(false, true)) {
            runtime.callBack(() -> Callbacks.terminate(termination, this::shutDown, failure::get));
        }
    }

    /// Stops, and waits for that unless it is called on one of this member's lanes.
    public void close() {
        stop();
        if (!runtime.isOnLane()) {
            Callbacks.await(termination, Long.MAX_VALUE);
        }
    }

    /// Any step that runs the application's code, such as the callbacks of a future that fails,
    /// runs aside, and is waited for only for a time. The state machine is closed when its code has
    /// returned, however late that is.
    private void shutDown() {
        loopLane.close();
        loop.onStopped();
        var notApplied = stopped(false);
        var maybeApplied = stopped(true);
        var notified = listeners().close();
        var failed =
                Callbacks.runAside(
                        runtime::callBack,
                        () -> {
                            inbox.close(notApplied);
                            loop.failAll(notApplied, maybeApplied);
                        });
        var idle = lanes.closeApplication(runtime);
        var drained =
                idle.thenCompose(ended ->
                        Callbacks.runAside(
                                runtime::callBack,
                                () -> lanes.applier().failAll(maybeApplied, notApplied)));
        var unused =
                idle.thenCompose(ended ->
                                machine.recovers()
                                        ? Callbacks.runAside(runtime::execute, machine::close)
                                        : completedFuture(true))
                        .whenComplete((closed, thrown) -> onReleased(thrown));
        var ended = CompletableFuture.allOf(notified, failed, drained, released);
        var isPrompt = Callbacks.await(ended, 2 * Lanes.APPLY_GRACE_NANOS);
        loop.failInFlight(maybeApplied); // A callback may be waiting for one of them.
        if (!isPrompt
                && !Callbacks.await(ended, Lanes.CLOSE_NANOS_MAX - 2 * Lanes.APPLY_GRACE_NANOS)) {
            setup.environment()
                    .logger(LOG)
                    .warn(
                            "member {} stops although its state machine or a"
                                    + " callback has not returned",
                            setup.member());
        }
        var hasWritten = lanes.closeLog();
        lanes.link().close();
        if (hasWritten) {
            closeStore();
        }
        setup.environment().driver().close();
        resources.close();
    }

    private void onReleased(@Nullable Throwable thrown) {
        if (thrown != null) {
            setup.environment()
                    .logger(LOG)
                    .warn("cannot close the state machine", Callbacks.unwrapped(thrown));
        }
        released.complete(null);
    }

    private void closeStore() {
        if (failure.get() instanceof DivergedException diverged) {
            markUnusable(String.valueOf(diverged.getMessage()));
        }
        try (var stores = new OpenResources()) {
            stores.add(setup.environment().snapshots());
            stores.add(setup.environment().store());
        }
    }

    private void markUnusable(String reason) {
        try {
            setup.environment().store().markUnusable(reason);
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "member {} could not mark its data as unusable: {}. Do not restart it",
                    setup.member(),
                    e.getMessage());
        }
    }

    private RaftException.Stopped stopped(boolean mayHaveBeenApplied) {
        var reason = failure.get();
        return new RaftException.Stopped(
                "member %s has stopped%s"
                        .formatted(setup.member(), reason == null ? "" : ": " + described(reason)),
                mayHaveBeenApplied);
    }

    private static String described(Throwable reason) {
        return reason.getMessage() == null ? reason.toString() : reason.getMessage();
    }

    /// Receives messages, on transport threads.
    private final class MessageReceiver implements PeerTransport.Receiver {
        @Override
        public void onMessage(MemberId from, PeerMessage message) {
            if (!isListening || !receives) {
                return;
            }
            if (isUntimelySnapshot(from, message)) {
                metrics.counterRecorder()
                        .count(RaftCounter.MESSAGES_DROPPED); // The leader retries.
            } else if (message instanceof PeerMessage.SnapshotRequest request
                    && machine.recovers()) {
                // The other member can use none that is older than its own.
                var unused =
                        lanes.snapshots()
                                .take()
                                .thenRun(() -> lanes.snapshots().traffic().receive(from, request));
            } else if (message instanceof PeerMessage.Transfer transfer) {
                if (transfer instanceof PeerMessage.Block(var request, var content)
                        && request.isBulk()
                        && content != null) {
                    metrics.counterRecorder()
                            .count(RaftCounter.SNAPSHOTS_RECEIVED_BYTES, content.remaining());
                }
                lanes.snapshots().traffic().receive(from, transfer);
            } else if (message instanceof PeerMessage.AppliedDigest digest) {
                lanes.onDigest(from, digest);
            } else if (inbox.offerMessage(from, message)) {
                metrics.counterRecorder().count(RaftCounter.MESSAGES_RECEIVED);
            } else {
                metrics.counterRecorder().count(RaftCounter.MESSAGES_DROPPED);
            }
        }

        /// An offer of a later term would make the receiver ignore all leaders before that term.
        /// And a state machine that has not opened its files would fetch them all again.
        private boolean isUntimelySnapshot(MemberId from, PeerMessage message) {
            return switch (message) {
                case PeerMessage.SnapshotOffer offer ->
                        !isLeader(from, offer.term()) || lanes.applier().isOpening();
                case PeerMessage.SnapshotRequest(var term) ->
                        !isLeader(setup.member(), term)
                                || !state().followers().containsKey(from)
                                || term != state().term();
                default -> false;
            };
        }

        private boolean isLeader(MemberId from, long term) {
            var current = state();
            return from.equals(current.leader()) && term <= current.term();
        }

        @Override
        public void onUnreachable(MemberId member) {
            if (isListening) {
                inbox.put(new Inbox.Item.Unreachable<>(member));
            }
        }

        @Override
        public void onDisconnected(MemberId member) {
            if (isListening) {
                inbox.put(new Inbox.Item.LaneEvent<>(new Event.Disconnected(member)));
            }
        }
    }
}
