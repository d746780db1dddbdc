package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.thread.Callbacks;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.Checkpointing;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.StateMachine;
import io.balsa.raft.Subscription;
import io.balsa.raft.core.Charter;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.metrics.RaftCounters;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.snapshot.SnapshotArchive;
import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The replicas of a host: finds, creates, stops and deletes them, and delivers their messages.
///
/// **What exists.** There is no catalog. A replica exists on disk if the shared log has its group,
/// and [Tombstones] has the rest. A replica that has written nothing is forgotten in a restart, and
/// created again on demand. Like any empty member it is unproven, so it counts towards no quorum
/// until a leader has caught it up.
///
/// **Threads.** Replicas are added and removed on the [ControlLane] only. Any thread may look them
/// up. The application's [StateMachines] are called on other threads, and a replica neither starts
/// nor is deleted while its last state machine is still in use.
///
/// **Corruption.** A damaged replica counts as stopped until [ReplicaRepairs] has repaired it. The
/// only voter of a group stays stopped, and unchanged, if it may have lost anything.
///
/// **Crashes.** A deletion begins with its tombstone, and is repeated after a crash until the
/// tombstone says that it has finished. Only then can the next replica of the group start.
final class Replicas<R> {
    /// How long opening and closing the host wait for the application's code.
    private static final long APPLICATION_NANOS_MAX = 5_000_000_000L;

    /// What the host says for a replica that does not run.
    private static final PeerMessage RESIGN =
            new PeerMessage.Labelled(
                    new PeerMessage.Label(Charter.NO_IDENTITY, Charter.VERSION, 0),
                    new PeerMessage.Resign());

    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final HostSetup<R> setup;
    private final HostResources shared;
    private final SharedLog log;
    private final Tombstones tombstones;
    private final ControlLane control;
    private final ReplicaRepairs repairs;
    private final SplittableRandom random;
    private final Map<GroupId, Running<R>> running = new ConcurrentHashMap<>();
    private final Set<GroupId> stopped = ConcurrentHashMap.newKeySet();

    /// The sole voters that the operator has started although they may have lost a record.
    private final Set<GroupId> overruled = new HashSet<>();

    /// The groups whose replica is about to be created on demand.
    private final Set<GroupId> demanded = ConcurrentHashMap.newKeySet();

    /// The counters of the replicas that have stopped. Guarded by this object's lock.
    private RaftCounters retiredCounters = RaftCounters.sum(List.of());

    private final Map<GroupId, Throwable> failures = new ConcurrentHashMap<>();

    /// The state machines that no replica has taken yet, and those that are not closed yet.
    private final Map<GroupId, CompletableFuture<Opened<R>>> opening = new ConcurrentHashMap<>();

    private final Map<GroupId, CompletableFuture<Void>> closing = new ConcurrentHashMap<>();

    /// By a key of their own. Guarded by this object's lock.
    private final Map<Object, Consumer<RaftState>> listeners = new LinkedHashMap<>();

    private record Running<R>(
            HostedReplica<R> replica, StateMachine<R> machine, SnapshotStore snapshots) {}

    /// @param own as the application has made it
    private record Opened<R>(
            StateMachine<R> own, StateMachineAdapter<R> machine, EntryId applied) {}

    /// The first state and membership of a new group.
    record Seed(Path snapshot, Membership membership) {}

    Replicas(HostSetup<R> setup, HostResources shared, SharedLog log) throws IOException {
        this.setup = setup;
        this.shared = shared;
        this.log = log;
        random = setup.environment().random().split();
        tombstones = new Tombstones(setup.id(), setup.environment().disk().directory("deleted"));
        control = new ControlLane(shared.runtime());
        repairs = new ReplicaRepairs(setup, shared, log, control, this::onRepairEnded);
    }

    /// Starts the replicas on disk. Call it before anything else.
    void recover() {
        for (var id : log.groups()) {
            var group = new GroupId(id);
            if (!tombstones.isUnfinished(group)) {
                stopped.add(group);
                inBackground(
                        group,
                        "start its replica",
                        () -> open(group, null).thenAccept(started -> {}));
            }
        }
        for (var group : tombstones.unfinished()) {
            inBackground(group, "delete its replica", () -> finishDeletion(group));
        }
        control.start(() -> !opening.isEmpty(), APPLICATION_NANOS_MAX);
    }

    // ---- On any thread ----

    /// Null if the group has no running replica here.
    @Nullable HostedReplica<R> running(GroupId group) {
        var found = running.get(group);
        return found == null ? null : found.replica();
    }

    List<HostedReplica<R>> running() {
        return running.values().stream().map(Running::replica).toList();
    }

    int stoppedCount() {
        return stopped.size();
    }

    Map<GroupId, Throwable> failures() {
        return Map.copyOf(failures);
    }

    synchronized Subscription listen(Consumer<RaftState> listener) {
        var key = new Object();
        listeners.put(key, listener);
        running().forEach(replica -> replica.listen(key, listener));
        return () -> unlisten(key);
    }

    private synchronized void unlisten(Object key) {
        listeners.remove(key);
        running().forEach(replica -> replica.unlisten(key));
    }

    public synchronized List<GroupId> groups() {
        return Stream.concat(running.keySet().stream(), stopped.stream())
                .distinct()
                .sorted(Comparator.comparingLong(GroupId::value))
                .toList();
    }

    synchronized RaftCounters counters() {
        var all = new ArrayList<>(List.of(retiredCounters));
        running().forEach(replica -> all.add(replica.node().counters()));
        return RaftCounters.sum(all);
    }

    /// Delivers a message, or creates the replica that it is for. That would erase an earlier one,
    /// so a replica also gets what is from another group, and ignores it.
    void receive(PeerMessage.Routed routed) {
        var group = routed.group();
        var found = running.get(group);
        var isRepair = routed.message().body() instanceof PeerMessage.Repair;
        if (found != null
                && (found.replica.member().equals(routed.to())
                        || PeerMessage.Label.of(routed.message())
                                .isForeignTo(found.replica.node().identity()))) {
            if (isRepair) {
                repairs.serve(routed, found.replica.node(), found.snapshots);
            } else {
                found.replica.receive(routed);
            }
        } else if ((isRepair || createsReplica(routed.message()))
                && repairs.isDamaged(group, routed.to())) {
            repairs.receive(routed);
        } else if (isDemand(routed)
                && demanded.size() < setup.options().groupsMax()
                && demanded.add(group)) {
            inBackground(group, "create its replica", () -> createOnDemand(routed));
        } else if (routed.message().body() instanceof PeerMessage.Wake) {
            var resign = new PeerMessage.Routed(group, routed.to(), routed.from(), RESIGN);
            shared.link().send(ReplicaIds.hostOf(routed.from()), resign);
        }
    }

    /// Call it once in each heartbeat interval.
    void onHeartbeat() {
        repairs.onHeartbeat();
    }

    /// A leader calls a member that was added; a candidate calls the voters of a new group.
    static boolean createsReplica(PeerMessage sent) {
        return sent.body() instanceof PeerMessage.Protocol protocol && protocol.isCall();
    }

    private boolean isDemand(PeerMessage.Routed routed) {
        var group = routed.group();
        var order = routed.to().compareTo(tombstones.memberOf(group));
        return createsReplica(routed.message())
                && (order > 0 || (order == 0 && !stopped.contains(group)))
                && (exists(group) || hasRoom());
    }

    private boolean hasRoom() {
        return running.size() + stopped.size() < setup.options().groupsMax();
    }

    /// The running replica of a new or existing group, after its repair if it is damaged. The wait
    /// for that does not hold up the group's other operations.
    CompletableFuture<HostedReplica<R>> create(GroupId group, @Nullable Seed seed) {
        return createNow(group, seed)
                .exceptionallyCompose(failure ->
                        Callbacks.unwrapped(failure) instanceof ReplicaRepairs.AwaitsRepair
                                ? awaitRepair(group).thenCompose(repaired -> createNow(group, seed))
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> awaitRepair(GroupId group) {
        var repaired = new CompletableFuture<Void>();
        return control.submit(
                        group,
                        () -> {
                            repairs.await(group, repaired);
                            return completedFuture(true);
                        })
                .thenCompose(registered -> Callbacks.detach(repaired, shared.runtime()));
    }

    private CompletableFuture<HostedReplica<R>> createNow(GroupId group, @Nullable Seed seed) {
        return control.submit(
                group,
                () -> {
                    if (!exists(group) && !tombstones.memberOf(group).equals(setup.id())) {
                        throw new IllegalStateException(
                                ("the replica of group %d on host %s was deleted: move one here,"
                                                + " or create a group with a new id")
                                        .formatted(group.value(), setup.id()));
                    }
                    if (seed != null && exists(group)) {
                        throw new IllegalStateException(
                                "group %d exists: create a group from a snapshot with a new id"
                                        .formatted(group.value()));
                    }
                    return ensureRunning(group, seed);
                });
    }

    CompletableFuture<RaftNode<R>> start(GroupId group) {
        return control.submit(
                group,
                () -> {
                    if (!exists(group)) {
                        throw new IllegalArgumentException(
                                "host %s has no replica of group %d: create it first"
                                        .formatted(setup.id(), group.value()));
                    }
                    if (failures.get(group) instanceof IOException) {
                        overruled.add(group);
                        repairs.quarantine(group);
                    }
                    return ensureRunning(group, null).thenApply(HostedReplica::node);
                });
    }

    CompletableFuture<Void> stop(GroupId group) {
        return control.submit(group, () -> shutDown(group));
    }

    /// The group's first message to this host may still be on its way, so it gets a tombstone even
    /// if it has never had a replica here.
    CompletableFuture<Void> delete(GroupId group) {
        return control.submit(
                group,
                () ->
                        exists(group) || tombstones.memberOf(group).equals(setup.id())
                                ? erase(group, tombstones.memberOf(group))
                                : finishDeletion(group));
    }

    private void onRemoved(HostedReplica<R> replica) {
        var group = replica.group();
        inBackground(
                group,
                "delete its removed replica",
                () ->
                        replica.member().equals(tombstones.memberOf(group))
                                ? erase(group, replica.member())
                                : completedFuture(null));
    }

    private void inBackground(GroupId group, String what, ControlLane.Step<Void> operation) {
        var unused =
                control.submit(group, operation)
                        .whenComplete((ignored, failure) -> {
                            if (failure != null
                                    && !(failure instanceof RaftException.Stopped)
                                    && !(failure instanceof ReplicaRepairs.AwaitsRepair)) {
                                LOG.error(
                                        "group {}: cannot {}: {}. A restart tries again",
                                        group.value(),
                                        what,
                                        failure.getMessage(),
                                        failure);
                            }
                        });
    }

    // ---- On the control lane ----

    private boolean exists(GroupId group) {
        return running.containsKey(group) || stopped.contains(group);
    }

    /// A group uses a later id on this host only after it has removed the earlier ones, so their
    /// data is obsolete.
    private CompletableFuture<Void> createOnDemand(PeerMessage.Routed routed) {
        var group = routed.group();
        if (!isDemand(routed)) {
            demanded.remove(group);
            return completedFuture(null);
        }
        var cleared =
                routed.to().equals(tombstones.memberOf(group))
                        ? finishDeletion(group)
                        : erase(group, ReplicaIds.previous(routed.to()));
        return control.after(cleared, () -> startAndDeliver(routed))
                .whenComplete((unused, ignored) -> demanded.remove(group));
    }

    private CompletableFuture<Void> startAndDeliver(PeerMessage.Routed routed) {
        return ensureRunning(routed.group(), null).thenAccept(replica -> replica.receive(routed));
    }

    private CompletableFuture<HostedReplica<R>> ensureRunning(GroupId group, @Nullable Seed seed) {
        var replica = running(group);
        if (replica != null && replica.node().termination().isDone()) {
            onStopped(replica);
            replica = null;
        }
        if (repairs.isDamaged(group, tombstones.memberOf(group))) {
            return CompletableFuture.failedFuture(new ReplicaRepairs.AwaitsRepair(group));
        }
        if (!exists(group) && !hasRoom()) {
            throw new IllegalStateException(
                    "host %s has reached its limit of %d groups (groupsMax)"
                            .formatted(setup.id(), setup.options().groupsMax()));
        }
        return replica == null ? open(group, seed) : completedFuture(replica);
    }

    /// If this fails, the group counts as stopped, unless it was to begin with a seed.
    private CompletableFuture<HostedReplica<R>> open(GroupId group, @Nullable Seed seed) {
        stopped.add(group);
        failures.remove(group);
        var opened = afterClose(group, "StateMachines.open", () -> openMachine(group, seed));
        opening.put(group, opened);
        return control.after(opened, () -> completedFuture(start(group, opened.resultNow())))
                .whenComplete((started, failure) -> {
                    opening.remove(group);
                    if (failure != null && seed != null && opened.isCompletedExceptionally()) {
                        stopped.remove(group);
                    } else if (failure != null) {
                        failures.put(group, Callbacks.unwrapped(failure));
                    }
                });
    }

    /// Calls the application once the group's last state machine is closed.
    private <T> CompletableFuture<T> afterClose(GroupId group, String name, Callable<T> code) {
        return closing.getOrDefault(group, completedFuture(null))
                .thenCompose(closed -> Callbacks.callAside(shared.runtime()::execute, name, code));
    }

    private Opened<R> openMachine(GroupId group, @Nullable Seed seed) throws Exception {
        var disk = setup.environment().disk();
        var own = requireNonNull(setup.machines().open(group), "a state machine");
        Callbacks.clearInterrupt();
        try {
            var machine =
                    StateMachineAdapter.of(
                            own,
                            own instanceof Checkpointing
                                    ? disk.path(machineDirectory(group))
                                    : null);
            if (seed != null) {
                try (var store = DiskSnapshots.open(disk.directory(snapshotDirectory(group)))) {
                    SnapshotArchive.read(seed.snapshot, seed.membership, store, machine.files());
                }
            }
            return new Opened<>(own, machine, machine.applied());
        } catch (IOException | RuntimeException failure) {
            closeMachine(group, own, completedFuture(null));
            throw failure;
        }
    }

    private HostedReplica<R> start(GroupId group, Opened<R> opened) throws IOException {
        opening.remove(group);
        var replica =
                new HostedReplica<R>(group, tombstones.memberOf(group), shared, this::onRemoved);
        var isOverruled = overruled.remove(group);
        MemberStores stores;
        try (var parts = new OpenResources()) {
            stores =
                    parts.add(
                            repairs.open(group, replica.member(), opened.machine.files() == null));
            if (!isOverruled) {
                checkMayStart(replica, stores);
            }
            var environment = replica.environment(stores, random.split());
            replica.start(
                    setup.customizer()
                            .apply(
                                    setup.groups()
                                            .setup(
                                                    replica.member(),
                                                    group,
                                                    null,
                                                    environment,
                                                    opened.machine)),
                    opened.applied);
            parts.release(stores);
        } catch (IOException | RuntimeException failure) {
            replica.driver().close();
            closeMachine(group, opened.own, completedFuture(null));
            throw failure;
        }
        synchronized (this) {
            running.put(group, new Running<>(replica, opened.own, stores.snapshots()));
            stopped.remove(group);
            listeners.forEach(replica::listen);
        }
        replica.wakeLoop(); // In case the liveness has changed meanwhile.
        var unused =
                replica.node()
                        .termination()
                        .whenComplete((stop, failure) -> control.execute(() -> onStopped(replica)));
        return replica;
    }

    private void closeMachine(
            GroupId group, StateMachine<R> machine, CompletableFuture<Void> released) {
        var closed = new CompletableFuture<Void>();
        closing.put(group, closed);
        var unused =
                released.thenCompose(idle ->
                                Callbacks.runAside(
                                        shared.runtime()::execute,
                                        () -> setup.machines().close(group, machine)))
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                LOG.warn(
                                        "group {}: cannot close its state machine",
                                        group.value(),
                                        Callbacks.unwrapped(failure));
                            }
                            closing.remove(group, closed);
                            closed.complete(null);
                        });
    }

    /// No leader would ever repair a sole voter.
    private void checkMayStart(HostedReplica<R> replica, MemberStores stores)
            throws CorruptLogException {
        if (stores.log().recovery().ballot().repairing()
                && stores.membership().voters().equals(Set.of(replica.member()))) {
            throw new CorruptLogException(
                    ("the only voter of group %d may have lost its last writes in a corrupt part"
                                    + " of the shared log. To go on without them, start the"
                                    + " replica, and vouch for it")
                            .formatted(replica.group().value()));
        }
    }

    private void onRepairEnded(GroupId group, @Nullable IOException failure) {
        inBackground(
                group,
                "start its replica after a repair",
                () -> {
                    if (failure != null) {
                        failures.put(group, failure);
                        throw failure;
                    }
                    return exists(group)
                            ? ensureRunning(group, null).thenAccept(started -> {})
                            : completedFuture(null);
                });
    }

    static String snapshotDirectory(GroupId group) {
        return "snapshots/" + group.value();
    }

    private static String machineDirectory(GroupId group) {
        return "machines/" + group.value();
    }

    private CompletableFuture<Void> shutDown(GroupId group) {
        repairs.cancel(group);
        var replica = running(group);
        if (replica == null) {
            return completedFuture(null);
        }
        var timeout = Duration.ofNanos(setup.groups().timing().electionMaxNanos());
        return control.after(
                replica.node().shutdown(timeout).exceptionally(unused -> null),
                () -> {
                    onStopped(replica);
                    return replica.node().released().isDone()
                            ? closing.getOrDefault(group, completedFuture(null))
                            : completedFuture(null);
                });
    }

    /// Idempotent.
    private void onStopped(HostedReplica<R> replica) {
        var group = replica.group();
        var entry = running.get(group);
        if (entry == null || !entry.replica().equals(replica)) {
            return;
        }
        stopped.add(group);
        synchronized (this) {
            running.remove(group);
            retiredCounters = RaftCounters.sum(List.of(retiredCounters, replica.node().counters()));
        }
        replica.onStopped();
        var failure = replica.node().failure().getNow(null);
        if (failure != null) {
            failures.put(group, failure);
        }
        closeMachine(group, entry.machine(), replica.node().released());
    }

    /// Deletes the group's replica, and retires all ids up to `member`.
    private CompletableFuture<Void> erase(GroupId group, MemberId member) {
        var marked =
                control.after(
                        finishDeletion(group),
                        () -> {
                            tombstones.begin(group, member);
                            return shutDown(group);
                        });
        return control.after(marked, () -> finishDeletion(group));
    }

    private CompletableFuture<Void> finishDeletion(GroupId group) {
        if (!tombstones.isUnfinished(group)) {
            return completedFuture(null);
        }
        stopped.remove(group);
        failures.remove(group);
        var deleted =
                afterClose(
                        group,
                        "StateMachines.delete",
                        () -> {
                            setup.machines().delete(group);
                            return true;
                        });
        return control.after(
                control.after(deleted, () -> deleteData(group)),
                () -> {
                    tombstones.finish(group);
                    LOG.info("group {}: deleted its replica on host {}", group.value(), setup.id());
                    return completedFuture(null);
                });
    }

    private CompletableFuture<Void> deleteData(GroupId group) throws IOException {
        setup.environment().disk().delete(machineDirectory(group));
        setup.environment().disk().delete(snapshotDirectory(group));
        var logDeleted = new CompletableFuture<Void>();
        log.delete(
                group.value(),
                failure -> {
                    if (failure == null) {
                        logDeleted.complete(null);
                    } else {
                        logDeleted.completeExceptionally(failure);
                    }
                });
        return logDeleted;
    }

    /// Stops all replicas.
    void close(RaftException.Stopped reason) {
        control.close(reason);
        repairs.close();
        var all = running();
        all.forEach(replica -> replica.node().stop());
        var closed = new ArrayList<CompletableFuture<Void>>();
        for (var replica : all) {
            Callbacks.await(replica.node().termination(), Long.MAX_VALUE);
            var isReleased = replica.node().released().isDone();
            onStopped(replica);
            if (isReleased) {
                closed.add(closing.getOrDefault(replica.group(), completedFuture(null)));
            }
        }
        opening.forEach((group, opened) -> {
            var unused =
                    opened.thenAccept(late -> closeMachine(group, late.own, completedFuture(null)));
        });
        Callbacks.await(
                CompletableFuture.allOf(closed.toArray(CompletableFuture<?>[]::new)),
                APPLICATION_NANOS_MAX);
    }
}
