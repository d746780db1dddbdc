package io.balsa.raft.testkit.fault;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.testkit.world.SimulatedRuntime;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Injects each [Fault], into leaders more often than into other members. The simulations differ
/// only in when they ask for which.
///
/// A method that injects a fault returns its *repair*, for [#repairAfter]. Faults may overlap. None
/// outlasts [#end].
public final class FaultInjector<M extends FaultTarget> {
    private static final int SLOWER_DISK = 100;
    private static final long AFTERMATH_NANOS_MAX = MILLISECONDS.toNanos(500);

    private final FaultTarget.Cluster<M> cluster;
    private final NetworkFaults<M> network;
    private final List<Runnable> repairs = new ArrayList<>();
    private boolean hasEnded;

    public FaultInjector(FaultTarget.Cluster<M> cluster) {
        this.cluster = cluster;
        this.network = new NetworkFaults<>(cluster);
    }

    /// Returns the repair, or null if the fault is not possible now.
    ///
    /// @param random decides the victim and all details
    public @Nullable Runnable inject(Fault fault, RandomGenerator random) {
        var victim = victim(random);
        return switch (fault) {
            case CRASH -> crash(victim, random);
            case CRASH_OF_ALL ->
                    all(cluster.members().stream().map(each -> crash(each, random)).toList());
            case KILL -> kill(victim, random);
            case PAUSE -> pause(victim);
            case PARTITION -> network.split(victim, random);
            case ONE_WAY_PARTITION -> network.cutOneWay(victim, random);
            case REFUSED_CONNECTIONS -> network.refuse(victim, random);
            case LOSSY_NETWORK -> network.degrade(random);
            case SLOW_LINKS -> network.slowDown(victim, random);
            case SLOW_DISK -> slowDisk(victim);
            case HANGING_DISK -> hangDisk(victim);
            case FULL_DISK -> fillDisk(victim);
            case UNREADABLE_DISK -> failReads(victim, random.nextDouble(0.01, 1));
            case LOST_DISK -> cluster.canSpareDiskOf(victim.id()) ? loseDisk(victim) : null;
            case BAD_CLOCK -> skewClock(victim, random);
        };
    }

    /// The leader in two of three cases.
    public M victim(RandomGenerator random) {
        var leader = random.nextInt(3) > 0 ? cluster.leader() : null;
        var members = cluster.members();
        return leader != null ? leader : members.get(random.nextInt(members.size()));
    }

    public NetworkFaults<M> network() {
        return network;
    }

    // ---- Repairs ----

    /// Runs `repair` after `nanos`, or at the [#end].
    public void repairAfter(long nanos, Runnable repair) {
        repairs.add(repair);
        cluster.time().after(nanos, () -> run(repair));
    }

    private void run(Runnable repair) {
        if (repairs.remove(repair)) {
            repair.run();
        }
    }

    /// One repair for several faults, or for none.
    public static Runnable all(List<Runnable> repairs) {
        return () -> repairs.forEach(Runnable::run);
    }

    /// Whether no fault is in progress.
    public boolean isCalm() {
        return repairs.isEmpty();
    }

    /// Repairs the present faults, and starts all members.
    public void end() {
        hasEnded = true;
        List.copyOf(repairs).forEach(this::run);
        cluster.members().forEach(member -> member.machine().disk().cancelPowerFailure());
        cluster.members().forEach(FaultTarget::start);
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    // ---- Processes ----

    private Runnable crash(M member, RandomGenerator random) {
        member.machine().disk().keepPageCache(false);
        endProcess(member, member::crash, random);
        return () -> restart(member, random);
    }

    /// At once, or during one of its next disk operations.
    private void endProcess(M member, Runnable end, RandomGenerator random) {
        if (random.nextBoolean() || member.process() == null) {
            end.run();
        } else {
            member.machine().disk().losePowerAfter(random.nextInt(6), end);
        }
    }

    /// A member may fail again while it recovers.
    private void restart(M member, RandomGenerator random) {
        member.machine().disk().cancelPowerFailure();
        member.crash();
        if (!hasEnded && random.nextInt(5) == 0) {
            member.startAndFail(random.nextInt(6));
            repairAfter(random.nextLong(AFTERMATH_NANOS_MAX), member::start);
        } else {
            member.start();
        }
    }

    /// A power failure soon after the restart takes whatever the member has mistaken for durable.
    private Runnable kill(M member, RandomGenerator random) {
        member.machine().disk().keepPageCache(true);
        Runnable kill =
                () -> {
                    member.crash();
                    cluster.network().resetConnectionsOf(member.id());
                };
        endProcess(member, kill, random);
        Runnable losePower =
                () -> {
                    if (!hasEnded) {
                        member.narrate("loses power after a kill");
                        repairAfter(random.nextLong(AFTERMATH_NANOS_MAX), crash(member, random));
                    }
                };
        return () -> {
            restart(member, random);
            if (!hasEnded && random.nextBoolean()) {
                repairAfter(random.nextLong(AFTERMATH_NANOS_MAX), losePower);
            }
        };
    }

    /// Returns null if the member is down.
    public @Nullable Runnable pause(M member) {
        var process = member.process();
        if (process == null) {
            return null;
        }
        member.narrate("is paused");
        return pause(member, process);
    }

    /// Pauses any process, such as that of a client.
    public Runnable pause(Object owner, SimulatedRuntime process) {
        process.pause();
        return () -> {
            cluster.narrate(() -> owner + " resumes");
            process.resume();
        };
    }

    // ---- Disks ----

    private Runnable slowDisk(M member) {
        member.narrate("has a slow disk");
        member.machine().slowDiskBy(SLOWER_DISK);
        return repairDisk(member, () -> member.machine().slowDiskBy(1));
    }

    public Runnable hangDisk(M member) {
        member.narrate("has a hanging disk");
        member.machine().hangDisk();
        return repairDisk(member, member.machine()::unhangDisk);
    }

    private Runnable fillDisk(M member) {
        member.narrate("has a full disk");
        member.machine().disk().limitCapacity(0);
        return repairDisk(member, () -> member.machine().disk().limitCapacity(Long.MAX_VALUE));
    }

    public Runnable failReads(M member, double share) {
        member.narrate("has an unreadable disk");
        member.failReads(share);
        return repairDisk(member, () -> member.failReads(0));
    }

    /// The fault may have stopped the member, or kept it from starting.
    private Runnable repairDisk(M member, Runnable repair) {
        return () -> {
            member.narrate("has a working disk again");
            repair.run();
            member.start();
        };
    }

    public Runnable loseDisk(M member) {
        member.loseDisk();
        return () -> {
            member.start();
            cluster.onDiskReplaced(member);
        };
    }

    // ---- Clocks ----

    private Runnable skewClock(M member, RandomGenerator random) {
        var isSlow = random.nextInt(4) > 0;
        member.narrate(isSlow ? "has a slow clock" : "has a fast clock");
        member.machine().skewClock(isSlow ? random.nextDouble(0.1, 0.5) : random.nextDouble(2, 5));
        Runnable restore = member.machine()::restoreClock;
        return random.nextInt(4) > 0 ? all(List.of(restore, network.isolate(member))) : restore;
    }
}
