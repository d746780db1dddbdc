package io.balsa.simulator.fault;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.fault.FaultInjector;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.Connection;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Injects the faults of a plan, and those that workloads ask for at chosen instants. The faults of
/// machines and of the network between them are those of [FaultInjector].
public final class ClusterFaults {
    private static final long JUMP_NANOS_MAX = SECONDS.toNanos(600);

    private final SimulatedCluster cluster;
    private final World world;
    private final FaultInjector<SimulatedServer> faults;
    private Consumer<SimulatedServer> bitRotListener = _ -> {};
    private boolean hasDeposedALeader;
    private boolean hasSetAWallClock;
    private long suspendedUntil;

    public ClusterFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.faults = new FaultInjector<>(new Members());
        cluster.cutJoinRequests(faults.network()::isCut);
        cluster.onStart(_ -> faults.network().applyCuts());
    }

    private final class Members implements FaultTarget.Cluster<SimulatedServer> {
        @Override
        public List<SimulatedServer> members() {
            return cluster.members();
        }

        @Override
        public @Nullable SimulatedServer leader() {
            return cluster.leader();
        }

        @Override
        public boolean canSpareDiskOf(MemberId member) {
            return canSpareADisk();
        }

        @Override
        public void onDiskReplaced(SimulatedServer member) {
            readmitWhenIsolated(member);
        }

        @Override
        public SimulatedNetwork network() {
            return cluster.peers();
        }

        @Override
        public SimulatedTime time() {
            return world.time();
        }

        @Override
        public void narrate(Supplier<String> line) {
            world.narrate(line);
        }
    }

    /// Injects the fault at its time, and repairs it when it has lasted long enough.
    public void schedule(Incident incident) {
        world.time()
                .at(
                        incident.atNanos(),
                        () -> {
                            var repair =
                                    faults.hasEnded() || isSuspended() ? null : inject(incident);
                            if (repair != null) {
                                world.count("fault " + incident.kind());
                                faults.repairAfter(incident.nanos(), repair);
                            }
                        });
    }

    /// Has the leader transfer its leadership, but keeps the news from it and from as many other
    /// members as the election can spare. Under the faults of a plan, two members hardly ever lead
    /// at once, because a leader steps down about when its followers start to campaign.
    public void deposeLeaderUnnoticed(long nanos) {
        var leader = cluster.leader();
        if (faults.hasEnded() || isSuspended() || leader == null || !cluster.isHealthy()) {
            return;
        }
        var voters = leader.state().membership().voters();
        if (voters.size() < 3) {
            return;
        }
        var majority =
                voters.stream()
                        .filter(id -> !id.equals(leader.id()))
                        .sorted()
                        .limit(voters.size() / 2 + 1)
                        .toList();
        faults.repairAfter(
                nanos,
                faults.network()
                        .deafen(
                                cluster.members().stream()
                                        .filter(member -> !majority.contains(member.id()))
                                        .toList()));
        hasDeposedALeader = true;
        world.count("fault UNNOTICED_DEPOSAL");
        leader.narrate("is deposed without noticing it");
        var running = leader.running();
        running.process()
                .execute(() -> {
                    var _ =
                            running.kernel()
                                    .node()
                                    .membership()
                                    .transferLeadership(majority.getFirst());
                });
    }

    /// Whether [#deposeLeaderUnnoticed] has struck.
    public boolean hasDeposedALeader() {
        return hasDeposedALeader;
    }

    /// Whether a member has had the wrong time of day.
    public boolean hasSetAWallClock() {
        return hasSetAWallClock;
    }

    /// Cuts a member off from the others, unless the faults have ended.
    public void isolate(SimulatedServer member, long nanos) {
        if (!faults.hasEnded()) {
            faults.repairAfter(nanos, faults.network().isolate(member));
        }
    }

    /// Drops the messages to a member, unless the faults have ended.
    public void deafen(SimulatedServer member, long nanos) {
        if (!faults.hasEnded()) {
            faults.repairAfter(nanos, faults.network().deafen(List.of(member)));
        }
    }

    /// Pauses a member, unless it is down or the faults have ended.
    public void pause(SimulatedServer member, long nanos) {
        var repair = faults.hasEnded() ? null : faults.pause(member);
        if (repair != null) {
            faults.repairAfter(nanos, repair);
        }
    }

    /// Pauses a client, unless the faults have ended.
    public void pause(SimulatedApiClient client, long nanos) {
        if (!faults.hasEnded()) {
            faults.repairAfter(nanos, pause(client));
        }
    }

    /// Lets the disks of all members hang, like shared storage, unless the faults have ended. No
    /// member can then take over from the leader.
    public void hangAllDisks(long nanos) {
        if (!faults.hasEnded()) {
            cluster.members().forEach(member -> faults.repairAfter(nanos, faults.hangDisk(member)));
        }
    }

    /// Lets all reads from a member's disk fail, unless the faults have ended.
    public void failReads(SimulatedServer member, long nanos) {
        if (!faults.hasEnded()) {
            faults.repairAfter(nanos, faults.failReads(member, 1));
        }
    }

    /// Restarts a member with an empty disk.
    ///
    /// @return false if the faults have ended, or the cluster cannot spare the disk
    public boolean replaceDisk(SimulatedServer member) {
        var isPossible = !faults.hasEnded() && canSpareADisk();
        if (isPossible) {
            faults.loseDisk(member).run();
        }
        return isPossible;
    }

    /// Skips the faults of the plan for a while, unless one is in progress.
    ///
    /// @return false if one is
    public boolean trySuspend(long nanos) {
        if (faults.isCalm()) {
            suspendedUntil = world.now() + nanos;
        }
        return faults.isCalm();
    }

    public boolean isSuspended() {
        return world.now() < suspendedUntil;
    }

    public boolean hasEnded() {
        return faults.hasEnded();
    }

    /// Injects no more faults, repairs the present ones, and starts all members.
    public void end() {
        faults.end();
    }

    /// Returns the repair, or null if the fault is not possible now.
    private @Nullable Runnable inject(Incident incident) {
        var random = new SplittableRandom(incident.seed());
        if (!(incident.kind() instanceof ServerFault kind)) {
            return faults.inject((Fault) incident.kind(), random);
        }
        var victim = faults.victim(random);
        return switch (kind) {
            case RESTART -> restart(victim);
            case CORRUPT_FILE -> canSpareADisk() ? corrupt(victim, random) : null;
            case BIT_ROT -> canSpareADisk() ? rot(victim, random) : null;
            case WALL_CLOCK_JUMP -> jumpWallClock(victim, random);
            case CONNECTION_RESET -> resetConnections(random);
            case CONNECTION_STALL -> stallConnections(incident.nanos(), random);
            case CLIENT_PAUSE ->
                    cluster.clients().isEmpty()
                            ? null
                            : pause(Choice.any(cluster.clients(), random));
        };
    }

    // ---- Processes ----

    private Runnable restart(SimulatedServer member) {
        member.stop(true);
        return () -> startWhenDown(member);
    }

    private void startWhenDown(SimulatedServer member) {
        if (member.isStopping()) {
            world.time().after(MILLISECONDS.toNanos(50), () -> startWhenDown(member));
        } else {
            member.start();
        }
    }

    private Runnable pause(SimulatedApiClient client) {
        world.narrate(() -> client + " is paused");
        return faults.pause(client, client.process().control());
    }

    // ---- Disks ----

    private boolean canSpareADisk() {
        return cluster.redundancy().canSpareADisk();
    }

    /// A leader isolates a member that has lost what it acknowledged, until an operator replaces
    /// it. This operator lets it catch up under its old id instead, which is harder on the member.
    private void readmitWhenIsolated(SimulatedServer member) {
        var leader = cluster.leader();
        var follower = leader == null ? null : leader.state().followers().get(member.id());
        if (leader != null
                && follower != null
                && follower.progress().phase() == FollowerProgress.Phase.ISOLATED) {
            member.narrate("is readmitted by the operator");
            var running = leader.running();
            running.process()
                    .execute(() -> {
                        var _ =
                                running.kernel()
                                        .node()
                                        .membership()
                                        .allowNextRevert(member.id(), true);
                    });
        }
        if (!cluster.isHealthy()) {
            world.time().after(MILLISECONDS.toNanos(300), () -> readmitWhenIsolated(member));
        }
    }

    private Runnable corrupt(SimulatedServer member, SplittableRandom random) {
        var corruption = Choice.any(List.of(FileCorruption.values()), random);
        member.crash();
        member.narrate("has a corrupt file");
        member.onCorrupted();
        member.disk().powerOn();
        member.failReads(0);
        try {
            var revisionFiles = BitRot.revisionFiles(member);
            if (revisionFiles.isEmpty() || random.nextBoolean()) {
                var _ = corruption.inflict(member.disk(), random);
            } else {
                member.storeDisk().delete(Choice.any(revisionFiles, random));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return member::start;
    }

    /// Each member loses another record, so all of them need each other.
    private Runnable rotEverywhere(SplittableRandom random) {
        world.narrate(() -> "a bit flips on every member");
        world.count("storage: all members are damaged");
        var revisions = new HashSet<Long>();
        var members = cluster.activeMembers();
        for (var member : members) {
            member.failReads(0);
            new BitRot(member, cluster.ledger(), random).inflictOnAnother(revisions);
        }
        if (random.nextBoolean()) {
            members.forEach(bitRotListener);
            return FaultInjector.all(List.of());
        }
        members.forEach(SimulatedServer::crash);
        return () -> members.forEach(SimulatedServer::start);
    }

    private @Nullable Runnable rot(SimulatedServer member, SplittableRandom random) {
        if (random.nextInt(3) == 0) {
            return rotEverywhere(random);
        }
        member.failReads(0);
        var file = new BitRot(member, cluster.ledger(), random).inflict();
        if (file == null) {
            return null;
        }
        world.narrate(() -> "a bit flips in %s of %s".formatted(file, member));
        if (random.nextInt(4) == 0) {
            member.crash();
            return member::start;
        }
        bitRotListener.accept(member);
        return FaultInjector.all(List.of());
    }

    /// Calls `listener` whenever a bit has flipped at a member that keeps running.
    public void onBitRot(Consumer<SimulatedServer> listener) {
        bitRotListener = listener;
    }

    // ---- Clocks ----

    private Runnable jumpWallClock(SimulatedServer member, SplittableRandom random) {
        hasSetAWallClock = true;
        member.narrate("has the wrong time of day");
        member.host().offsetWallClock(random.nextLong(-JUMP_NANOS_MAX, JUMP_NANOS_MAX));
        return () -> member.host().offsetWallClock(0);
    }

    // ---- Connections of clients ----

    private List<Connection> someConnections(SplittableRandom random) {
        return cluster.clientNetwork().connections().stream()
                .filter(_ -> random.nextBoolean())
                .toList();
    }

    private Runnable resetConnections(SplittableRandom random) {
        someConnections(random).forEach(this::reset);
        return FaultInjector.all(List.of());
    }

    private void reset(Connection connection) {
        world.narrate(() -> connection + " breaks");
        connection.reset();
    }

    private Runnable stallConnections(long nanos, SplittableRandom random) {
        for (var connection : someConnections(random)) {
            world.narrate(() -> connection + " stalls");
            if (random.nextBoolean()) {
                connection.stallRequests(nanos);
            } else {
                connection.stallResponses(nanos);
            }
            if (random.nextBoolean()) {
                world.time().after(random.nextLong(nanos + 1), () -> reset(connection));
            }
        }
        return FaultInjector.all(List.of());
    }
}
