package io.balsa.simulator.property.recipe;

import io.balsa.client.recipes.CachedPrefix;
import io.balsa.client.recipes.LiveView;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.NavigableMap;
import java.util.TreeMap;

/// A cache that says that it is current has every write that was acknowledged more than
/// [LiveView#LAG_MAX] ago.
public final class CurrentViewsAreFresh implements Property {
    /// A margin for the drift of an accurate clock.
    private static final long LAG_NANOS = LiveView.LAG_MAX.toNanos() * 11 / 10;

    private final World world;

    /// The highest revision that was acknowledged by each time.
    private final NavigableMap<Long, Long> acknowledged = new TreeMap<>();

    private long highest;

    public CurrentViewsAreFresh(World world) {
        this.world = world;
    }

    public void onAcknowledged(long revision) {
        highest = Math.max(highest, revision);
        acknowledged.put(world.now(), highest);
    }

    public void check(SimulatedApiClient client, CachedPrefix cache) {
        var due = acknowledged.floorEntry(world.now() - LAG_NANOS);
        if (due == null
                || !client.host().hasAccurateClock()
                || cache.revision() >= due.getValue()) {
            return;
        }
        world.count("recipes: stale caches");
        if (cache.isCurrent()) {
            world.fail(
                    getClass(),
                    "the cache of %s claims to be current, but lacks revision %d"
                            .formatted(client, due.getValue()));
        }
    }
}
