package io.balsa.simulator.property;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import java.util.Map;

/// Once all clients have left, no member holds anything on their behalf.
public record BudgetsReturnToZero(SimulatedCluster cluster) implements Property {
    /// Requests of clients that have left may first have to time out. The longest timeout is that
    /// of a file transfer to a member that has gone, which holds a pin.
    private static final long TIMEOUT_NANOS =
            SECONDS.toNanos(30)
                    + SnapshotTransferLimits.DEFAULT.attemptsMax()
                            * SnapshotTransferLimits.DEFAULT.chunkTimeoutNanos();

    private static final long STEP_NANOS = MILLISECONDS.toNanos(7);

    @Override
    public void check() {
        var world = cluster.world();
        cluster.clients().forEach(SimulatedApiClient::crash);
        var deadline = world.now() + TIMEOUT_NANOS;
        for (var member : cluster.members()) {
            while (member.isUp() && !inUse(member).isEmpty()) {
                if (world.now() > deadline) {
                    world.fail(getClass(), "%s still holds %s".formatted(member, inUse(member)));
                }
                world.runFor(STEP_NANOS);
            }
        }
    }

    private static Map<String, Long> inUse(SimulatedServer member) {
        var budgets = member.running().budgetsInUse();
        budgets.values().removeIf(used -> used == 0);
        return budgets;
    }
}
