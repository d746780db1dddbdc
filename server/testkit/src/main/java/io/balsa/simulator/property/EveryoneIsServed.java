package io.balsa.simulator.property;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// After the faults end, the cluster recovers, and every request and every waiter is served.
public record EveryoneIsServed(SimulatedCluster cluster) {
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(120);
    private static final long STEP_NANOS = MILLISECONDS.toNanos(25);

    /// Advances time until the cluster is healthy and nothing is pending.
    ///
    /// @param pending describes what clients still wait for
    public void await(Supplier<List<String>> pending) {
        var world = cluster.world();
        var deadline = world.now() + TIMEOUT_NANOS;
        while (!cluster.isHealthy() || !pending.get().isEmpty()) {
            if (world.now() > deadline) {
                world.fail(
                        getClass(),
                        cluster.isHealthy()
                                ? "still waiting for " + String.join("; ", pending.get())
                                : "the cluster has not recovered:" + states());
            }
            world.runFor(STEP_NANOS);
        }
    }

    private String states() {
        return cluster.members().stream()
                .map(member -> "\n  " + (member.isUp() ? member.state() : member + " is down"))
                .collect(Collectors.joining());
    }
}
