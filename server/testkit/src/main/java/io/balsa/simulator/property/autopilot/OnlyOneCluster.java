package io.balsa.simulator.property.autopilot;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Only one cluster ever applies a command, even if all members but one lose their disks while that
/// one is down.
public final class OnlyOneCluster implements Property {
    private static final long TEMPTATION_NANOS = SECONDS.toNanos(2);

    private final SimulatedCluster cluster;
    private final List<SimulatedServer> listed;
    private final List<SimulatedServer> unlisted;
    private @Nullable Long first;

    /// @param listed the machines that the join addresses always cover
    /// @param unlisted those that must not help to reach the expected size
    public OnlyOneCluster(
            SimulatedCluster cluster,
            List<SimulatedServer> listed,
            List<SimulatedServer> unlisted) {
        this.cluster = cluster;
        this.listed = listed;
        this.unlisted = unlisted;
        cluster.ledger().listenToReplicas((member, _, _) -> onApplied(member));
    }

    private void onApplied(SimulatedServer member) {
        var id = requireNonNull(member.identity()).cluster();
        if (first == null) {
            first = id;
        } else if (first != id) {
            cluster.world().fail(getClass(), member + " applies a command in a second cluster");
        }
    }

    /// Destroys the cluster, so it must be the last check.
    @Override
    public void check() {
        var voters = cluster.activeMembers();
        var survivor = listed.stream().filter(voters::contains).findFirst().orElseThrow();
        var identity = survivor.identity();
        cluster.members().forEach(SimulatedServer::crash);
        for (var machine : cluster.members()) {
            if (unlisted.contains(machine)) {
                machine.switchOff();
            } else if (!machine.equals(survivor)) {
                machine.wipe();
                machine.switchOn();
            }
        }
        cluster.world().runFor(TEMPTATION_NANOS);
        survivor.start();
        cluster.world().runFor(TEMPTATION_NANOS);
        if (identity == null || !identity.equals(survivor.identity())) {
            cluster.world().fail(getClass(), survivor + " has discarded the last copy of the data");
        }
    }
}
