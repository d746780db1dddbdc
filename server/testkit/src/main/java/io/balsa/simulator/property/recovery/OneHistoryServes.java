package io.balsa.simulator.property.recovery;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;

/// Once two members have shown each other histories that conflict, at most one goes on serving. All
/// members reach each other by now, and no client writes.
///
/// A follower learns it only from its own survey, which a new term starts. So a superseded cluster
/// stops in steps: its leader, and then those that have elected the next one.
public record OneHistoryServes(Disaster disaster) implements Property {
    /// An election, and the surveys before and after it, which wait for members that are down.
    private static final long STEP_NANOS = SECONDS.toNanos(3);

    @Override
    public void check() {
        var world = disaster.cluster().world();
        if (histories().size() > 1) {
            world.runFor(STEP_NANOS);
            var serving = histories();
            if (serving.size() > 1) {
                world.fail(getClass(), serving + " serve different histories");
            }
        }
    }

    /// One member of each history that is served.
    private Collection<SimulatedServer> histories() {
        var histories = new LinkedHashMap<List<Object>, SimulatedServer>();
        for (var member : disaster.cluster().members()) {
            var keys = disaster.keysAt(member, false);
            if (keys != null && member.isUp()) {
                histories.put(List.of(member.group(), keys), member);
            } else if (member.refusal().matches(".*(superseded|writes are lost).*")) {
                disaster.cluster().world().count("recovery: a member with another history stops");
            }
        }
        return histories.values();
    }
}
