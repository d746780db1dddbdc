package io.balsa.simulator.property.recipe;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.world.Host;

import java.util.ArrayList;
import java.util.List;

/// The holders that may rely on their locks. A lease promises nothing once the holder's machine was
/// suspended, or the clock of any member has run at a wrong rate.
public final class Holders {
    private final List<Holder> holders = new ArrayList<>();
    private final List<Host> memberHosts = new ArrayList<>();

    public Holders(SimulatedCluster cluster) {
        cluster.onStart(member -> memberHosts.add(member.host()));
    }

    public void add(Holder holder) {
        holders.add(holder);
    }

    /// An operator is about to take its lock, which it cannot know in advance.
    public void exempt(Holder holder) {
        holders.remove(holder);
    }

    /// Those that hold their locks by their own, accurate clocks.
    List<Holder> current() {
        holders.removeIf(
                holder -> !holder.isHolding() || !holder.client().host().hasAccurateClock());
        return memberHosts.stream().allMatch(Host::hasAccurateClock)
                ? List.copyOf(holders)
                : List.of();
    }
}
