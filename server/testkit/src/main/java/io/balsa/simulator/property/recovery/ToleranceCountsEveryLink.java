package io.balsa.simulator.property.recovery;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

/// While one follower cannot reach another, the cluster reports that it tolerates fewer failures
/// than its size allows.
public record ToleranceCountsEveryLink(
        SimulatedCluster cluster, SimulatedServer from, SimulatedServer to) implements Property {
    /// A report is fresh for three seconds.
    private static final long NOTICE_NANOS = SECONDS.toNanos(4);

    @Override
    public void check() {
        cluster.peers().cut(from.id(), to.id());
        cluster.world().runFor(NOTICE_NANOS);
        var leader = cluster.leader();
        if (leader != null && !leader.equals(from) && !leader.equals(to)) {
            var verdict = leader.running().kernel().health().verdict();
            if (verdict.getFailuresTolerated() >= (cluster.members().size() - 1) / 2) {
                cluster.world().fail(getClass(), "%s reports %s".formatted(leader, verdict));
            }
        }
        cluster.peers().heal();
    }
}
