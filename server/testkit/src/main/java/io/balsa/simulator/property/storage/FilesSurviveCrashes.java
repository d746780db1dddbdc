package io.balsa.simulator.property.storage;

import io.balsa.raft.Consistency;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// Unless its disk was corrupted, a member starts with all revision files that its snapshot needs.
/// It would otherwise fetch them from the others, which hides the loss until all crash together.
public record FilesSurviveCrashes(SimulatedCluster cluster) implements Property {
    /// Starts observing the starts of a cluster's members.
    public static FilesSurviveCrashes of(SimulatedCluster cluster) {
        var property = new FilesSurviveCrashes(cluster);
        cluster.onStart(property::onStart);
        return property;
    }

    /// A local read runs as soon as the snapshot is restored.
    private void onStart(SimulatedServer member) {
        var hasMadeRoom = member.disk().hasPower() && hasMadeRoom(member);
        var _ =
                member.running()
                        .kernel()
                        .store()
                        .queryAsCluster(
                                replica -> replica.upkeep().statistics().damaged(),
                                Consistency.LOCAL)
                        .thenAccept(damaged -> onRestored(member, damaged, hasMadeRoom));
    }

    private void onRestored(SimulatedServer member, List<String> damaged, boolean hasMadeRoom) {
        var world = cluster.world();
        if (!damaged.isEmpty()) {
            world.count("storage: a start finds a damaged file");
            if (!member.mayLackValues() && !hasMadeRoom) {
                world.fail(
                        getClass(),
                        "%s has an intact disk, but lacks %s".formatted(member, damaged));
            }
        }
    }

    /// A member that is short of space deletes files once it has received their successors. Call it
    /// before the restore, which gives the same suffix to files that were cleaned too far.
    private static boolean hasMadeRoom(SimulatedServer member) {
        try {
            return member.storeDisk().list().stream().anyMatch(name -> name.endsWith(".received"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
