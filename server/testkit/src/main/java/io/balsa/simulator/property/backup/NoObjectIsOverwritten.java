package io.balsa.simulator.property.backup;

import io.balsa.kv.store.model.Bytes;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;

import java.util.HashMap;
import java.util.Map;

/// No name in the object store ever gets other content than it first had.
public final class NoObjectIsOverwritten implements Property {
    private final Map<String, Bytes> first = new HashMap<>();

    public NoObjectIsOverwritten(SimulatedCluster cluster) {
        var world = cluster.world();
        cluster.objectStore()
                .listen((name, content) -> {
                    world.narrate(() -> "the object store receives " + name);
                    var known = first.putIfAbsent(name, content);
                    if (known != null && !known.equals(content)) {
                        world.fail(getClass(), name + " is overwritten");
                    } else if (known != null) {
                        world.count("continuous backup: an object is uploaded twice");
                    }
                });
    }
}
