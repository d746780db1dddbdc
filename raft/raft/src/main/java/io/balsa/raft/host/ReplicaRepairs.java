package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.OpenResources;
import io.balsa.base.time.Nanos;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.repair.LogLender;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.recovery.PeerRepair;
import io.balsa.raft.node.recovery.RepairServer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/// The recovery of a host's replicas: runs a [PeerRepair] for each damaged one, and serves the
/// repairs of other hosts' replicas. Confined to the [ControlLane], unless noted.
final class ReplicaRepairs {
    /// Further messages are dropped, and their senders repeat them.
    private static final int MESSAGES_MAX = 1_024;

    private final HostSetup<?> setup;
    private final HostResources shared;
    private final SharedLog log;
    private final ControlLane control;
    private final BiConsumer<GroupId, @Nullable IOException> onEnd;
    private final Map<GroupId, Damaged> damaged = new ConcurrentHashMap<>();
    private final AtomicInteger queuedMessages = new AtomicInteger();
    private final AtomicBoolean isPollQueued = new AtomicBoolean();

    private record Damaged(MemberId member, PeerRepair repair, List<Caller> callers) {}

    /// One who waits for a repair.
    private record Caller(CompletableFuture<Void> repaired, long deadline) {}

    /// A replica cannot start yet.
    static final class AwaitsRepair extends IOException {
        private static final long serialVersionUID = 1;

        AwaitsRepair(GroupId group) {
            super(
                    "the replica of group %d is damaged, and waits for its other members"
                            .formatted(group.value()));
        }
    }

    /// @param onEnd called when a replica's stores are intact again, or with the reason why they
    ///   will not be
    ReplicaRepairs(
            HostSetup<?> setup,
            HostResources shared,
            SharedLog log,
            ControlLane control,
            BiConsumer<GroupId, @Nullable IOException> onEnd) {
        this.setup = setup;
        this.shared = shared;
        this.log = log;
        this.control = control;
        this.onEnd = onEnd;
    }

    /// Opens the stores of a replica.
    ///
    /// @param borrowsSnapshots see [PeerRepair.Setup]
    /// @throws AwaitsRepair if they are damaged, and other members may help
    /// @throws CorruptLogException if none can. Nothing is changed then
    MemberStores open(GroupId group, MemberId member, boolean borrowsSnapshots) throws IOException {
        var snapshots = setup.environment().disk().directory(Replicas.snapshotDirectory(group));
        var stored = new StoredMember(log.files(group.value()), snapshots, CommitRecord.inMemory());
        var repair =
                new PeerRepair(
                        new PeerRepair.Setup(
                                member,
                                setup.hosts().size() > 1,
                                Set.of(),
                                setup.groups().timing(),
                                borrowsSnapshots,
                                linkOf(group, member),
                                MemberLogger.of(group)),
                        stored);
        try (var untilKept = new OpenResources()) {
            untilKept.add(repair).begin(now());
            if (repair.isIntact()) {
                return stored.release();
            }
            untilKept.releaseAll();
        }
        repair.membership().addresses().forEach(shared.peers()::learn);
        damaged.put(group, new Damaged(member, repair, new ArrayList<>()));
        throw new AwaitsRepair(group);
    }

    private BiConsumer<MemberId, PeerMessage> linkOf(GroupId group, MemberId member) {
        return (to, message) -> {
            var host = ReplicaIds.hostOf(to);
            if (!host.equals(setup.id())) {
                shared.link().send(host, new PeerMessage.Routed(group, member, to, message));
            }
        };
    }

    /// Whether this member of a group waits for a repair. Thread-safe.
    boolean isDamaged(GroupId group, MemberId member) {
        var found = damaged.get(group);
        return found != null && found.member.equals(member);
    }

    /// Completes `repaired` once a replica's stores are intact, or fails it after the request
    /// timeout.
    void await(GroupId group, CompletableFuture<Void> repaired) {
        var found = damaged.get(group);
        if (found == null) {
            repaired.complete(null);
        } else {
            found.callers.add(
                    new Caller(
                            repaired,
                            Nanos.after(now(), setup.groups().nodeLimits().requestTimeoutNanos())));
        }
    }

    /// Gives up what is damaged of a replica, on the word of an operator.
    void quarantine(GroupId group) {
        step(group, repair -> repair.quarantine(now()));
    }

    /// Ends the repair of a replica, if it has one.
    void cancel(GroupId group) {
        end(group, new AwaitsRepair(group));
    }

    /// Takes a message for a damaged replica. Thread-safe.
    void receive(PeerMessage.Routed routed) {
        enqueue(() ->
                step(
                        routed.group(),
                        repair -> repair.onMessage(routed.from(), routed.message(), now())));
    }

    /// Responds to a [PeerMessage.Repair] on behalf of a running replica. Thread-safe.
    void serve(PeerMessage.Routed routed, Node<?> node, SnapshotStore snapshots) {
        var group = routed.group();
        enqueue(() -> {
            var lender = new LogLender(requireNonNull(log.files(group.value()).parts()));
            RepairServer.of(
                            node,
                            setup.groups().timing(),
                            linkOf(group, routed.to()),
                            lender,
                            snapshots)
                    .serve(routed.from(), routed.message());
        });
    }

    private void enqueue(Runnable task) {
        if (queuedMessages.incrementAndGet() > MESSAGES_MAX) {
            queuedMessages.decrementAndGet();
            return;
        }
        control.execute(() -> {
            queuedMessages.decrementAndGet();
            task.run();
        });
    }

    /// Runs the timers of the repairs, and records the end of the log. Thread-safe.
    void onHeartbeat() {
        if ((!damaged.isEmpty() || log.hasUnrecordedEnd())
                && isPollQueued.compareAndSet(false, true)) {
            control.execute(this::poll);
        }
    }

    private void poll() {
        isPollQueued.set(false);
        log.recordEnd();
        for (var group :
                damaged.keySet().stream()
                        .sorted(Comparator.comparingLong(GroupId::value))
                        .toList()) {
            var callers = requireNonNull(damaged.get(group)).callers;
            while (!callers.isEmpty() && callers.getFirst().deadline <= now()) {
                callers.removeFirst().repaired.completeExceptionally(new AwaitsRepair(group));
            }
            step(group, repair -> repair.poll(now()));
        }
    }

    private interface Step {
        void take(PeerRepair repair) throws IOException;
    }

    private void step(GroupId group, Step step) {
        var found = damaged.get(group);
        if (found == null) {
            return;
        }
        IOException failure = null;
        try {
            step.take(found.repair);
            if (!found.repair.isIntact()) {
                return;
            }
        } catch (IOException failed) {
            failure = failed;
        }
        end(group, failure);
        onEnd.accept(group, failure);
    }

    private void end(GroupId group, @Nullable IOException failure) {
        var ended = damaged.remove(group);
        if (ended != null) {
            ended.repair.close();
            for (var caller : ended.callers) {
                if (failure == null) {
                    caller.repaired.complete(null);
                } else {
                    caller.repaired.completeExceptionally(failure);
                }
            }
        }
    }

    /// Call it after the control lane has stopped.
    void close() {
        List.copyOf(damaged.keySet()).forEach(this::cancel);
    }

    private long now() {
        return shared.runtime().now();
    }
}
