package io.balsa.simulator.fault;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.core.FollowerProgress;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.Connection;
import io.balsa.simulator.world.Choice;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Injects faults into a cluster, and into its leader more often than into other members.
public final class ClusterFaults {
    private static final int SLOWER_DISK = 100;
    private static final long JUMP_NANOS_MAX = SECONDS.toNanos(600);

    private final SimulatedCluster cluster;
    private final World world;
    private final List<Runnable> repairs = new ArrayList<>();
    private final Partitions partitions;
    private Consumer<SimulatedServer> bitRotListener = _ -> {};
    private boolean hasDeposedALeader;
    private boolean hasSetAWallClock;
    private boolean hasEnded;
    private long suspendedUntil;

    public ClusterFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.partitions = new Partitions(cluster);
    }

    /// Injects the fault at its time, and repairs it when it has lasted long enough.
    public void schedule(Incident incident) {
        world.time()
                .at(
                        incident.atNanos(),
                        () -> {
                            var repair = hasEnded || isSuspended() ? null : inject(incident);
                            if (repair != null) {
                                world.count("fault " + incident.kind());
                                repairAfter(incident.nanos(), repair);
                            }
                        });
    }

    /// Has the leader transfer its leadership, but keeps the news from it and from as many other
    /// members as the election can spare. Under the faults of a plan, two members hardly ever lead
    /// at once, because a leader steps down about when its followers start to campaign.
    public void deposeLeaderUnnoticed(long nanos) {
        var leader = cluster.leader();
        if (hasEnded || isSuspended() || leader == null || !cluster.isHealthy()) {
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
        repairAfter(
                nanos,
                partitions.deafen(
                        cluster.members().stream()
                                .map(SimulatedServer::id)
                                .filter(id -> !majority.contains(id))
                                .toList()));
        hasDeposedALeader = true;
        world.count("fault UNNOTICED_DEPOSAL");
        leader.narrate("is deposed without noticing it");
        var running = leader.running();
        running.process()
                .execute(() -> {
                    var _ =
                            running.member()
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
        if (!hasEnded) {
            repairAfter(nanos, partitions.isolate(member));
        }
    }

    /// Drops the messages to a member, unless the faults have ended.
    public void deafen(SimulatedServer member, long nanos) {
        if (!hasEnded) {
            repairAfter(nanos, partitions.deafen(List.of(member.id())));
        }
    }

    /// Pauses a member, unless it is down or the faults have ended.
    public void pause(SimulatedServer member, long nanos) {
        if (!hasEnded && member.isUp()) {
            repairAfter(nanos, pause(member.toString(), member.running().process()));
        }
    }

    /// Pauses a client, unless the faults have ended.
    public void pause(SimulatedApiClient client, long nanos) {
        if (!hasEnded) {
            repairAfter(nanos, pause(client.toString(), client.process()));
        }
    }

    /// Lets the disks of all members hang, like shared storage, unless the faults have ended. No
    /// member can then take over from the leader.
    public void hangAllDisks(long nanos) {
        if (!hasEnded) {
            cluster.members().forEach(member -> repairAfter(nanos, hangDisk(member)));
        }
    }

    /// Lets all reads from a member's disk fail, unless the faults have ended.
    public void failReads(SimulatedServer member, long nanos) {
        if (!hasEnded) {
            repairAfter(nanos, makeUnreadable(member, 1));
        }
    }

    /// Restarts a member with an empty disk.
    ///
    /// @return false if the faults have ended, or the cluster cannot spare the disk
    public boolean replaceDisk(SimulatedServer member) {
        var isPossible = !hasEnded && canSpareADisk();
        if (isPossible) {
            loseDisk(member).run();
        }
        return isPossible;
    }

    /// Skips the faults of the plan for a while, unless one is in progress.
    ///
    /// @return false if one is
    public boolean trySuspend(long nanos) {
        if (repairs.isEmpty()) {
            suspendedUntil = world.now() + nanos;
        }
        return repairs.isEmpty();
    }

    public boolean isSuspended() {
        return world.now() < suspendedUntil;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    private void repairAfter(long nanos, Runnable repair) {
        repairs.add(repair);
        world.time().after(nanos, () -> end(repair));
    }

    private void end(Runnable repair) {
        if (repairs.remove(repair)) {
            repair.run();
        }
    }

    /// Injects no more faults, repairs the present ones, and starts all members.
    public void end() {
        hasEnded = true;
        List.copyOf(repairs).forEach(this::end);
        cluster.members().forEach(member -> member.disk().cancelPowerFailure());
        cluster.members().forEach(SimulatedServer::start);
    }

    /// Returns the repair, or null if the fault is not possible now.
    private @Nullable Runnable inject(Incident incident) {
        var random = new SplittableRandom(incident.seed());
        var leader = random.nextInt(3) > 0 ? cluster.leader() : null;
        var victim = leader != null ? leader : Choice.any(cluster.members(), random);
        return switch (incident.kind()) {
            case CRASH -> crash(victim, random);
            case CRASH_OF_ALL ->
                    all(cluster.members().stream().map(each -> crash(each, random)).toList());
            case KILL -> kill(victim);
            case RESTART -> restart(victim);
            case PAUSE ->
                    victim.isUp() ? pause(victim.toString(), victim.running().process()) : null;
            case PARTITION -> partitions.split(victim, random);
            case ONE_WAY_PARTITION -> partitions.cutOneWay(victim, random);
            case REFUSED_CONNECTIONS -> partitions.refuse(victim, incident.nanos(), random);
            case LOSSY_NETWORK -> partitions.degrade(random);
            case SLOW_DISK -> slowDisk(victim);
            case HANGING_DISK -> hangDisk(victim);
            case FULL_DISK -> fillDisk(victim);
            case UNREADABLE_DISK -> makeUnreadable(victim, random.nextDouble(0.01, 1));
            case LOST_DISK ->
                    canSpareADisk() ? loseDisk(Choice.any(cluster.members(), random)) : null;
            case CORRUPT_FILE -> canSpareADisk() ? corrupt(victim, random) : null;
            case BIT_ROT -> canSpareADisk() ? rot(victim, random) : null;
            case BAD_CLOCK -> skewClock(victim, random);
            case WALL_CLOCK_JUMP -> jumpWallClock(victim, random);
            case CONNECTION_RESET -> resetConnections(random);
            case CONNECTION_STALL -> stallConnections(incident.nanos(), random);
            case CLIENT_PAUSE -> pauseAClient(random);
        };
    }

    private static Runnable all(List<Runnable> repairs) {
        return () -> repairs.forEach(Runnable::run);
    }

    // ---- Processes ----

    /// A member may crash during a disk operation, and again while it recovers.
    private Runnable crash(SimulatedServer member, SplittableRandom random) {
        if (random.nextBoolean() || !member.isUp()) {
            member.crash();
        } else {
            member.disk().losePowerAfter(random.nextInt(6), member::crash);
        }
        return () -> {
            member.disk().cancelPowerFailure();
            member.crash();
            member.start();
        };
    }

    private Runnable kill(SimulatedServer member) {
        member.crash();
        cluster.peers().resetConnectionsOf(member.id());
        return member::start;
    }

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

    private Runnable pause(String who, SimulatedProcess process) {
        world.narrate(() -> who + " is paused");
        process.control().pause();
        return () -> {
            world.narrate(() -> who + " resumes");
            process.control().resume();
        };
    }

    private @Nullable Runnable pauseAClient(SplittableRandom random) {
        if (cluster.clients().isEmpty()) {
            return null;
        }
        var client = Choice.any(cluster.clients(), random);
        return pause(client.toString(), client.process());
    }

    // ---- Disks ----

    private Runnable slowDisk(SimulatedServer member) {
        var normal = cluster.hardware().processing();
        var machine = member.host().machine();
        member.narrate("has a slow disk");
        machine.setProcessingDelays(
                new ProcessingDelays(normal.run(), normal.diskRun().times(SLOWER_DISK)));
        return repair(member, () -> machine.setProcessingDelays(normal));
    }

    private Runnable hangDisk(SimulatedServer member) {
        member.narrate("has a hanging disk");
        member.host().machine().hangDisk();
        return repair(member, member.host().machine()::unhangDisk);
    }

    private Runnable fillDisk(SimulatedServer member) {
        member.narrate("has a full disk");
        member.disk().limitCapacity(0);
        return repair(member, () -> member.disk().limitCapacity(Long.MAX_VALUE));
    }

    private Runnable makeUnreadable(SimulatedServer member, double share) {
        member.narrate("has an unreadable disk");
        member.failReads(share);
        return repair(member, () -> member.failReads(0));
    }

    /// The fault may have stopped the member, or kept it from starting.
    private Runnable repair(SimulatedServer member, Runnable repair) {
        return () -> {
            member.narrate("has a working disk again");
            repair.run();
            member.start();
        };
    }

    private boolean canSpareADisk() {
        return cluster.redundancy().canSpareADisk();
    }

    private Runnable loseDisk(SimulatedServer member) {
        member.crash();
        member.narrate("loses its disk");
        cluster.redundancy().onDataLost();
        member.disk().wipe();
        return () -> {
            member.start();
            readmitWhenIsolated(member);
        };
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
                                running.member()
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
            var _ = corruption.inflict(member.disk(), random);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return member::start;
    }

    private @Nullable Runnable rot(SimulatedServer member, SplittableRandom random) {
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
        return all(List.of());
    }

    /// Calls `listener` whenever a bit has flipped at a member that keeps running.
    public void onBitRot(Consumer<SimulatedServer> listener) {
        bitRotListener = listener;
    }

    // ---- Clocks ----

    private Runnable skewClock(SimulatedServer member, SplittableRandom random) {
        var isSlow = random.nextInt(4) > 0;
        member.narrate(isSlow ? "has a slow clock" : "has a fast clock");
        member.host().skewClock(isSlow ? random.nextDouble(0.1, 0.5) : random.nextDouble(2, 5));
        Runnable restore = member.host()::restoreClock;
        return random.nextInt(4) > 0 ? all(List.of(restore, partitions.isolate(member))) : restore;
    }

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
        return all(List.of());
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
        return all(List.of());
    }
}
