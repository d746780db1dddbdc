package io.balsa.simulator.property.storage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;

import java.util.List;
import java.util.stream.Stream;

/// After the faults end, every damaged revision file is found and replaced, even if no client reads
/// it. No file stays marked as damaged. Each record is intact on some member, so none may be lost.
public record DamageIsRepaired(SimulatedCluster cluster) implements Property {
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(180);

    private static final long STEP_NANOS = MILLISECONDS.toNanos(100);

    @Override
    public void check() {
        var world = cluster.world();
        var deadline = world.now() + TIMEOUT_NANOS;
        while (!cluster.isHealthy() || !damage().isEmpty()) {
            if (world.now() > deadline) {
                world.fail(
                        getClass(), "the cluster is unhealthy, or has damaged files: " + damage());
            }
            world.runFor(STEP_NANOS);
        }
        for (var member : cluster.activeMembers()) {
            var lost = member.running().replica().upkeep().lost();
            if (!lost.isEmpty()) {
                world.fail(getClass(), "%s has given up %s".formatted(member, lost.ranges()));
            }
            if (member.running().kernel().upkeep().progress().repairedFiles() > 0) {
                world.count("storage: a damaged file is replaced");
            }
        }
    }

    private List<String> damage() {
        return cluster.activeMembers().stream()
                .flatMap(member ->
                        Stream.concat(
                                        member.disk().filesWithFlippedBits().stream(),
                                        member
                                                .running()
                                                .replica()
                                                .upkeep()
                                                .statistics()
                                                .damaged()
                                                .stream())
                                .map(file -> file + " of " + member))
                .toList();
    }
}
