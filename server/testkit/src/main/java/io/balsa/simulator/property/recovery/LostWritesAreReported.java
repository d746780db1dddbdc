package io.balsa.simulator.property.recovery;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.property.recovery.Disaster.Harm;

import java.util.Set;

/// Once a reachable member holds evidence that an acknowledged write was lost, the verdict is not
/// healthy, and says why. An operator who forces a new cluster has accepted the loss.
public record LostWritesAreReported(Disaster disaster) implements Property {
    @Override
    public void check() {
        var harms = disaster.harms().values();
        if (harms.contains(Harm.FORCED) || Set.of(Harm.OLDER_COPY, Harm.EMPTY).containsAll(harms)) {
            return;
        }
        var world = disaster.cluster().world();
        for (var member : disaster.cluster().members()) {
            var keys = disaster.keysAt(member, false);
            if (keys != null && !keys.containsAll(disaster.values())) {
                world.count("recovery: acknowledged writes are lost");
                if (!Disaster.advice(member).contains("WRITES_LOST")) {
                    world.fail(
                            getClass(),
                            "%s lacks acknowledged writes, but reports %s"
                                    .formatted(member, Disaster.advice(member)));
                }
            }
        }
    }
}
