package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.raft.testkit.world.SimulatedTime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Injects the faults of a scenario at random times, and into leaders more often than into other
/// members.
public final class FaultInjector {
    private static final int SLOWER_DISK = 100;
    private static final int LONG_OUTAGE_TIMEOUTS = 6;

    private final Scenario scenario;
    private final FaultTarget.Cluster group;
    private final SimulatedTime time;
    private final RandomGenerator random;
    private boolean isEnded;

    public FaultInjector(
            Scenario scenario,
            FaultTarget.Cluster group,
            SimulatedTime time,
            RandomGenerator random) {
        this.scenario = scenario;
        this.group = group;
        this.time = time;
        this.random = random;
    }

    public void begin() {
        scenario.faults().forEach(this::scheduleNext);
    }

    /// Injects no new faults, and ends the present ones.
    public void end() {
        isEnded = true;
        group.network().heal();
        group.network().setConditions(scenario.healthyNetwork());
        for (var member : group.members()) {
            member.machine().setProcessingDelays(scenario.processingDelays());
            member.machine().setClockRate(1);
            member.machine().disk().cancelPowerFailure();
            member.machine().disk().limitCapacity(Long.MAX_VALUE);
            member.machine().unhangDisk();
            member.restoreReads();
            member.resume();
            member.start();
        }
    }

    private void scheduleNext(Fault fault, long meanNanos) {
        time.after(
                new Delay(0, meanNanos).draw(random),
                () -> {
                    if (!isEnded) {
                        inject(fault);
                        scheduleNext(fault, meanNanos);
                    }
                });
    }

    private void inject(Fault fault) {
        group.note(fault.name());
        switch (fault) {
            case CRASH -> crash(victim());
            case CRASH_OF_ALL -> group.members().forEach(this::crash);
            case PAUSE -> pause(victim());
            case PARTITION -> partition();
            case ONE_WAY_PARTITION -> partitionOneWay();
            case SLOW_DISK -> slowDisk(victim());
            case HANGING_DISK -> hangDisk(victim());
            case FULL_DISK -> fillDisk(victim());
            case UNREADABLE_DISK -> failReads(victim());
            case LOST_DISK -> loseDisk(victim());
            case BAD_CLOCK -> skewClock(victim());
            case KILL -> kill(victim());
            case REFUSED_CONNECTIONS -> refuseConnections(victim().id());
        }
    }

    private void crash(FaultTarget member) {
        if (random.nextBoolean()) {
            member.crash();
        } else {
            member.crashInOperation(random.nextInt(6));
        }
        later(this::scheduleStart, member);
    }

    private void kill(FaultTarget member) {
        member.crash();
        group.network().resetConnectionsOf(member.id());
        later(this::scheduleStart, member);
    }

    private void refuseConnections(MemberId victim) {
        var others = new ArrayList<>(group.ids());
        others.remove(victim);
        var refused =
                others.isEmpty() || random.nextBoolean()
                        ? others
                        : List.of(others.get(random.nextInt(others.size())));
        var nanos = outage(1);
        refused.forEach(member -> group.network().refuse(member, victim, nanos));
        if (random.nextInt(4) > 0) {
            cut(refused, List.of(victim));
            cut(List.of(victim), refused);
            time.after(nanos, group.network()::heal);
        }
    }

    /// A member may fail again while it recovers.
    private void scheduleStart(FaultTarget member) {
        member.crash();
        if (random.nextInt(5) == 0) {
            member.startAndFail(random.nextInt(4));
            later(FaultTarget::start, member);
        } else {
            member.start();
        }
    }

    private void loseDisk(FaultTarget member) {
        if (group.canSpareDiskOf(member.id())) {
            member.loseDisk();
            later(FaultTarget::start, member);
        }
    }

    private void pause(FaultTarget member) {
        member.pause();
        later(FaultTarget::resume, member);
    }

    private void slowDisk(FaultTarget member) {
        var processingDelays = scenario.processingDelays();
        member.machine()
                .setProcessingDelays(
                        new ProcessingDelays(
                                processingDelays.run(),
                                processingDelays.diskRun().times(SLOWER_DISK)));
        later(slow -> slow.machine().setProcessingDelays(processingDelays), member);
    }

    private void hangDisk(FaultTarget member) {
        member.machine().hangDisk();
        later(hanging -> hanging.machine().unhangDisk(), member);
    }

    private void fillDisk(FaultTarget member) {
        member.machine().disk().limitCapacity(0);
        later(this::freeSpace, member);
    }

    /// Starts a member that could not start because its disk was full.
    private void freeSpace(FaultTarget member) {
        member.machine().disk().limitCapacity(Long.MAX_VALUE);
        member.start();
    }

    private void failReads(FaultTarget member) {
        member.failReads(random.nextDouble());
        later(this::restoreReads, member);
    }

    private void restoreReads(FaultTarget member) {
        member.restoreReads();
        member.start();
    }

    private void skewClock(FaultTarget member) {
        var isSlow = random.nextInt(4) > 0;
        member.machine()
                .setClockRate(isSlow ? random.nextDouble(0.02, 0.5) : random.nextDouble(2, 5));
        if (random.nextInt(4) > 0) {
            isolate(member, LONG_OUTAGE_TIMEOUTS);
        }
        later(bad -> bad.machine().setClockRate(1), member, LONG_OUTAGE_TIMEOUTS);
    }

    private void isolate(FaultTarget member, int timeouts) {
        var others = new ArrayList<>(group.ids());
        others.remove(member.id());
        cut(List.of(member.id()), others);
        cut(others, List.of(member.id()));
        time.after(outage(timeouts), group.network()::heal);
    }

    private void partition() {
        if (random.nextBoolean()) {
            isolate(victim(), drawTimeouts());
            return;
        }
        var one = new ArrayList<MemberId>();
        var other = new ArrayList<MemberId>();
        group.ids().forEach(member -> (random.nextBoolean() ? one : other).add(member));
        cut(one, other);
        cut(other, one);
        healLater();
    }

    private void partitionOneWay() {
        var victim = victim().id();
        var others = new ArrayList<>(group.ids());
        others.remove(victim);
        switch (random.nextInt(3)) {
            case 0 -> cut(List.of(victim), others);
            case 1 -> cut(others, List.of(victim));
            default -> {
                if (!others.isEmpty()) {
                    cut(List.of(victim), List.of(others.get(random.nextInt(others.size()))));
                }
            }
        }
        healLater();
    }

    private void cut(List<MemberId> from, List<MemberId> to) {
        from.forEach(sender -> to.forEach(receiver -> group.network().cut(sender, receiver)));
    }

    private void healLater() {
        time.after(outage(drawTimeouts()), group.network()::heal);
    }

    private void later(Consumer<FaultTarget> end, FaultTarget of) {
        later(end, of, drawTimeouts());
    }

    private void later(Consumer<FaultTarget> end, FaultTarget of, int timeouts) {
        time.after(
                outage(timeouts),
                () -> {
                    if (!isEnded) {
                        end.accept(of);
                    }
                });
    }

    /// Usually about as long as an election, sometimes much longer.
    private int drawTimeouts() {
        return random.nextInt(4) == 0 ? LONG_OUTAGE_TIMEOUTS : 1;
    }

    private long outage(int timeouts) {
        return new Delay(0, timeouts * scenario.timing().electionMaxNanos()).draw(random);
    }

    private FaultTarget victim() {
        var leader = random.nextInt(3) > 0 ? group.leader() : null;
        return leader != null
                ? leader
                : group.members().get(random.nextInt(group.members().size()));
    }
}
