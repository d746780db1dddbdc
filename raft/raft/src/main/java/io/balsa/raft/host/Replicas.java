package io.balsa.raft.host;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.GroupId;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Message;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.metrics.RaftCounters;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The replicas of a host: finds, creates, stops and deletes them, and delivers their messages.
///
/// **What exists.** There is no catalog. A replica exists on disk if the shared log has its group,
/// and [Tombstones] has the rest. A replica that has written nothing is forgotten in a restart, and
/// created again on demand. Like any empty member it is unproven, so it counts towards no quorum
/// until a leader has caught it up.
///
/// **Threads.** Replicas are added and removed on the [ControlLane] only. Any thread may look them
/// up.
///
/// **Corruption.** A repair discards the replica's log, which may be the only one, and the corrupt
/// snapshot may have the only copy of the membership. So a corrupt replica stays stopped and
/// unchanged until a leader or a candidate calls it.
///
/// **Crashes.** A deletion begins with its tombstone, and is repeated after a crash until the
/// tombstone says that it has finished. Only then can the next replica of the group start.
public final class Replicas<R> {
    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final HostSetup<R> setup;
    private final Shared shared;
    private final SharedLog log;
    private final Tombstones tombstones;
    private final ControlLane control;
    private final SplittableRandom random;
    private final Map<GroupId, Running<R>> running = new ConcurrentHashMap<>();
    private final Set<GroupId> stopped = ConcurrentHashMap.newKeySet();

    /// The stopped replicas that are repaired on demand.
    private final Set<GroupId> corrupt = ConcurrentHashMap.newKeySet();

    /// The groups whose replica is about to be created on demand.
    private final Set<GroupId> demanded = ConcurrentHashMap.newKeySet();

    /// The counters of the replicas that have stopped. Guarded by this object's lock.
    private RaftCounters retiredCounters = RaftCounters.sum(List.of());

    private record Running<R>(Replica<R> replica, StateMachine<R> machine) {}

    Replicas(HostSetup<R> setup, Shared shared, SharedLog log) throws IOException {
        this.setup = setup;
        this.shared = shared;
        this.log = log;
        random = setup.environment().random().split();
        tombstones = new Tombstones(setup.id(), setup.environment().disk().directory("deleted"));
        control = new ControlLane(shared.runtime());
    }

    /// Starts the replicas on disk. Call it before anything else.
    void recover() {
        for (var id : log.groups()) {
            var group = new GroupId(id);
            if (!tombstones.isUnfinished(group)) {
                try {
                    open(group);
                } catch (IOException | RuntimeException | Error e) {
                    LOG.error("group {}: cannot start its replica: {}", id, e.getMessage(), e);
                }
            }
        }
        for (var group : tombstones.unfinished()) {
            inBackground(group, "delete its replica", () -> finishDeletion(group));
        }
        control.start();
    }

    // ---- On any thread ----

    /// Null if the group has no running replica here.
    public @Nullable Replica<R> running(GroupId group) {
        var found = running.get(group);
        return found == null ? null : found.replica();
    }

    List<Replica<R>> running() {
        return running.values().stream().map(Running::replica).toList();
    }

    int stoppedCount() {
        return stopped.size();
    }

    public List<GroupId> groups() {
        return Stream.concat(running.keySet().stream(), stopped.stream())
                .distinct()
                .sorted(Comparator.comparingLong(GroupId::value))
                .toList();
    }

    public synchronized RaftCounters counters() {
        var all = new ArrayList<>(List.of(retiredCounters));
        running().forEach(replica -> all.add(replica.node().counters()));
        return RaftCounters.sum(all);
    }

    /// Delivers a message, or creates the replica that it is for.
    void receive(PeerMessage.Routed routed) {
        var group = routed.group();
        var replica = running(group);
        if (replica != null && replica.member().equals(routed.to())) {
            replica.receive(routed);
        } else if (isDemand(routed)
                && demanded.size() < setup.options().groupsMax()
                && demanded.add(group)) {
            inBackground(group, "create its replica", () -> createOnDemand(routed));
        } else if (routed.message() instanceof PeerMessage.Wake) {
            var resign =
                    new PeerMessage.Routed(
                            group, routed.to(), routed.from(), new PeerMessage.Resign());
            shared.link().send(ReplicaIds.hostOf(routed.from()), resign);
        }
    }

    /// A leader calls a member that was added; a candidate calls the voters of a new group.
    static boolean createsReplica(PeerMessage sent) {
        return sent instanceof PeerMessage.Protocol(var message, _)
                && (message instanceof Message.AppendEntries
                        || message instanceof Message.Heartbeat
                        || message instanceof Message.RequestPreVote);
    }

    private boolean isDemand(PeerMessage.Routed routed) {
        var group = routed.group();
        var order = routed.to().compareTo(tombstones.memberOf(group));
        return createsReplica(routed.message())
                && (order > 0
                        || (order == 0 && (!stopped.contains(group) || corrupt.contains(group))))
                && (exists(group) || hasRoom());
    }

    private boolean hasRoom() {
        return running.size() + stopped.size() < setup.options().groupsMax();
    }

    /// The running replica of a new or existing group.
    CompletableFuture<Replica<R>> create(GroupId group) {
        return control.submit(
                group,
                () -> {
                    if (!exists(group) && !tombstones.memberOf(group).equals(setup.id())) {
                        throw new IllegalStateException(
                                ("the replica of group %d on host %s was deleted: move one here,"
                                                + " or create a group with a new id")
                                        .formatted(group.value(), setup.id()));
                    }
                    return completedFuture(ensureRunning(group));
                });
    }

    public CompletableFuture<Node<R>> start(GroupId group) {
        return control.submit(
                group,
                () -> {
                    if (!exists(group)) {
                        throw new IllegalArgumentException(
                                "host %s has no replica of group %d: create it first"
                                        .formatted(setup.id(), group.value()));
                    }
                    return completedFuture(ensureRunning(group).node());
                });
    }

    public CompletableFuture<Void> stop(GroupId group) {
        return control.submit(group, () -> shutDown(group));
    }

    /// The group's first message to this host may still be on its way, so it gets a tombstone even
    /// if it has never had a replica here.
    public CompletableFuture<Void> delete(GroupId group) {
        return control.submit(
                group,
                () ->
                        exists(group) || tombstones.memberOf(group).equals(setup.id())
                                ? erase(group, tombstones.memberOf(group))
                                : finishDeletion(group));
    }

    private void onRemoved(Replica<R> replica) {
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
        var _ =
                control.submit(group, operation)
                        .whenComplete((_, failure) -> {
                            var cause =
                                    failure instanceof CompletionException
                                            ? failure.getCause()
                                            : failure;
                            if (cause != null && !(cause instanceof RaftException.Stopped)) {
                                LOG.error("group {}: cannot {}", group.value(), what, cause);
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
                .whenComplete((_, _) -> demanded.remove(group));
    }

    private CompletableFuture<Void> startAndDeliver(PeerMessage.Routed routed) throws IOException {
        if (corrupt.contains(routed.group())) {
            repair(routed.group());
        }
        ensureRunning(routed.group()).receive(routed);
        return completedFuture(null);
    }

    private Replica<R> ensureRunning(GroupId group) throws IOException {
        var replica = running(group);
        if (replica != null && replica.node().termination().isDone()) {
            onStopped(replica);
            replica = null;
        }
        if (!exists(group) && !hasRoom()) {
            throw new IllegalStateException(
                    "host %s has reached its limit of %d groups (groupsMax)"
                            .formatted(setup.id(), setup.options().groupsMax()));
        }
        return replica == null ? open(group) : replica;
    }

    /// If this fails, the group counts as stopped.
    private Replica<R> open(GroupId group) throws IOException {
        stopped.add(group);
        var replica = new Replica<R>(group, tombstones.memberOf(group), shared, this::onRemoved);
        try (var parts = new OpenResources()) {
            var stores = parts.add(openStores(group));
            var machine = setup.machines().open(group);
            AutoCloseable closer = () -> setup.machines().close(group, machine);
            parts.add(closer);
            var environment = replica.environment(stores, random.split());
            replica.start(setup.machines().configure(setupOf(replica, environment, machine)));
            parts.release(stores);
            parts.release(closer);
            running.put(group, new Running<>(replica, machine));
        }
        stopped.remove(group);
        replica.wakeLoop(); // In case the liveness has changed meanwhile.
        var _ =
                replica.node()
                        .termination()
                        .whenComplete((_, _) -> control.execute(() -> onStopped(replica)));
        return replica;
    }

    private MemberStores openStores(GroupId group) throws IOException {
        corrupt.remove(group);
        var snapshots = setup.environment().disk().directory(snapshotDirectory(group));
        try {
            return MemberStores.openIntact(log.files(group.value()), snapshots);
        } catch (CorruptLogException | CorruptSnapshotException e) {
            corrupt.add(group);
            throw e;
        }
    }

    /// A repair that fails is not repeated until the replica is started again.
    private void repair(GroupId group) throws IOException {
        corrupt.remove(group);
        var snapshots = setup.environment().disk().directory(snapshotDirectory(group));
        try (var stores = MemberStores.open(log.files(group.value()), snapshots, true)) {
            stores.repairs().forEach(repair -> LOG.warn("group {}: {}", group.value(), repair));
        }
    }

    private static String snapshotDirectory(GroupId group) {
        return "snapshots/" + group.value();
    }

    private RaftSetup<R> setupOf(
            Replica<R> replica, RaftSetup.Environment environment, StateMachine<R> machine) {
        var settings = setup.groups();
        return new RaftSetup<>(
                replica.member(),
                replica.group(),
                settings.timing(),
                settings.limits(),
                settings.nodeLimits(),
                settings.options(),
                settings.snapshots(),
                null,
                environment,
                machine);
    }

    private CompletableFuture<Void> shutDown(GroupId group) {
        corrupt.remove(group);
        var replica = running(group);
        if (replica == null) {
            return completedFuture(null);
        }
        var timeout = Duration.ofNanos(setup.groups().timing().electionMaxNanos());
        return control.after(
                replica.node().shutdown(timeout).exceptionally(_ -> null),
                () -> {
                    onStopped(replica);
                    return completedFuture(null);
                });
    }

    /// Idempotent.
    private void onStopped(Replica<R> replica) {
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
        try {
            setup.machines().close(group, entry.machine());
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("group {}: cannot close its state machine", group.value(), e);
        }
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
        return control.after(
                ControlLane.attempt(() -> deleteData(group)),
                () -> {
                    tombstones.finish(group);
                    LOG.info("group {}: deleted its replica on host {}", group.value(), setup.id());
                    return completedFuture(null);
                });
    }

    private CompletableFuture<Void> deleteData(GroupId group) throws IOException {
        setup.machines().delete(group);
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
        for (var replica : running()) {
            replica.node().close();
            replica.node().termination().exceptionally(_ -> null).join();
            onStopped(replica);
        }
    }
}
