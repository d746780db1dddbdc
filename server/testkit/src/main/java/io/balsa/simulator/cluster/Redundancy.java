package io.balsa.simulator.cluster;

import java.util.ArrayList;
import java.util.List;

/// Keeps lost disks and departing members apart. A cluster survives either, but together they may
/// leave no majority that has the data, and no careful operator risks that.
public final class Redundancy {
    private final SimulatedCluster cluster;
    private final List<SimulatedServer> departing = new ArrayList<>();
    private boolean hasLostData;

    Redundancy(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// Whether any one member may lose its data now. A member without peers in its configuration
    /// may not: it would bootstrap a second cluster.
    public boolean canSpareADisk() {
        var leader = cluster.leader();
        return leader != null
                && cluster.isHealthy()
                && !hasBitRot()
                && leader.state().membership().voters().size() > 2
                && cluster.members().stream()
                        .allMatch(member ->
                                member.isUp()
                                        && !departing.contains(member)
                                        && !member.config().cluster().peers().isEmpty());
    }

    /// A member with bit rot or a missing file looks healthy, but needs the others.
    private boolean hasBitRot() {
        return cluster.members().stream()
                .anyMatch(member ->
                        !member.disk().filesWithFlippedBits().isEmpty()
                                || (member.isUp()
                                        && member.running().replica().upkeep().isDamaged()));
    }

    /// A member has lost its disk, or a part of it.
    public void onDataLost() {
        hasLostData = true;
    }

    /// Asks whether `member` may be removed or demoted. If so, no disk is lost until it is
    /// decommissioned, because the request may take effect at any later time.
    public boolean allowDeparture(SimulatedServer member) {
        hasLostData = hasBitRot() || (hasLostData && !cluster.isHealthy());
        if (!hasLostData) {
            departing.add(member);
        }
        return !hasLostData;
    }
}
