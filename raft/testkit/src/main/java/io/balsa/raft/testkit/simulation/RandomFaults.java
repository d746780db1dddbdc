package io.balsa.raft.testkit.simulation;

import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.fault.FaultInjector;
import io.balsa.raft.testkit.fault.FaultTarget;
import io.balsa.raft.testkit.world.Delay;

import java.util.random.RandomGenerator;

/// Injects the faults of a [Scenario] at random times.
public final class RandomFaults {
    private static final int LONG_OUTAGE_TIMEOUTS = 6;

    private final Scenario scenario;
    private final FaultTarget.Cluster<?> cluster;
    private final FaultInjector<?> faults;
    private final Coverage coverage;
    private final RandomGenerator random;

    public RandomFaults(
            Scenario scenario,
            FaultTarget.Cluster<?> cluster,
            Coverage coverage,
            RandomGenerator random) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.faults = new FaultInjector<>(cluster);
        this.coverage = coverage;
        this.random = random;
    }

    public void begin() {
        scenario.faults().forEach(this::scheduleNext);
    }

    /// Ends the faults. From now on the network is reliable, and the clocks are exact.
    public void end() {
        faults.end();
        cluster.network().setConditions(scenario.healthyNetwork());
        cluster.members().forEach(member -> member.machine().skewClock(1));
    }

    private void scheduleNext(Fault fault, long meanNanos) {
        cluster.time()
                .after(
                        new Delay(0, meanNanos).draw(random),
                        () -> {
                            if (!faults.hasEnded()) {
                                inject(fault);
                                scheduleNext(fault, meanNanos);
                            }
                        });
    }

    /// Usually for about as long as an election, sometimes much longer.
    private void inject(Fault fault) {
        var isLong = fault == Fault.BAD_CLOCK || random.nextInt(4) == 0;
        var meanNanos = (isLong ? LONG_OUTAGE_TIMEOUTS : 1) * scenario.timing().electionMaxNanos();
        var nanos = new Delay(0, meanNanos).draw(random);
        var repair = faults.inject(fault, random);
        if (repair != null) {
            coverage.count("fault " + fault);
            faults.repairAfter(nanos, repair);
        }
    }
}
