package io.balsa.simulator.property.storage;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

/// Unless its disk was corrupted, a member starts with all revision files that its snapshot needs.
/// It would otherwise fetch them from the others, which hides the loss until all crash together.
public record FilesSurviveCrashes(World world) implements Property {
    /// Starts observing the starts of a cluster's members.
    public static FilesSurviveCrashes of(SimulatedCluster cluster) {
        var property = new FilesSurviveCrashes(cluster.world());
        cluster.onStart(property::onStart);
        return property;
    }

    private void onStart(SimulatedServer member) {
        for (var repair : member.running().repairs()) {
            if (repair.contains("revision files")) {
                world.count("storage: a start finds a damaged file");
                if (!member.hadCorruption()) {
                    world.fail(
                            getClass(), "%s has an intact disk, but: %s".formatted(member, repair));
                }
            }
        }
    }
}
