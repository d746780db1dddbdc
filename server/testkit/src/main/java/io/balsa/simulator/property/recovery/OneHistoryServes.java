package io.balsa.simulator.property.recovery;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import java.util.LinkedHashMap;
import java.util.List;

/// Once two members have shown each other histories that conflict, at most one goes on serving. All
/// members reach each other by now, and no client writes.
public record OneHistoryServes(Disaster disaster) implements Property {
    @Override
    public void check() {
        var histories = new LinkedHashMap<List<Object>, SimulatedServer>();
        for (var member : disaster.cluster().members()) {
            var keys = disaster.keysAt(member, false);
            if (keys != null && member.isUp()) {
                histories.put(List.of(member.group(), keys), member);
            } else if (member.refusal().matches(".*(superseded|writes are lost).*")) {
                disaster.cluster().world().count("recovery: a member with another history stops");
            }
        }
        if (histories.size() > 1) {
            disaster.cluster()
                    .world()
                    .fail(getClass(), histories.values() + " serve different histories");
        }
    }
}
