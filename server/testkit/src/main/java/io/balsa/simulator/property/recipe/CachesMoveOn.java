package io.balsa.simulator.property.recipe;

import io.balsa.client.recipes.CachedPrefix;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

/// A cache never returns to an earlier revision, and has reached a revision once a wait for it
/// ends.
public record CachesMoveOn(World world) implements Property {
    /// An application has read its cache.
    ///
    /// @param promised what the cache has shown before, or was awaited for
    public void onState(CachedPrefix.State state, long promised) {
        if (state.revision() < promised) {
            world.fail(
                    getClass(),
                    "a cache is at revision %d, before %d".formatted(state.revision(), promised));
        }
    }
}
