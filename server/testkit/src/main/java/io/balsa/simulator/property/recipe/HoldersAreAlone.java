package io.balsa.simulator.property.recipe;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;

/// At no instant do applications hold locks that exclude each other, or more permits than there
/// are.
public record HoldersAreAlone(World world, Holders holders) implements Property {
    /// `holder` has just been added to the holders.
    public void onAcquired(Holder holder) {
        var others = new ArrayList<>(holders.current());
        if (others.remove(holder)
                && !holder.kind().isCompatibleWith(others.stream().map(Holder::kind).toList())) {
            world.fail(getClass(), "%s holds together with %s".formatted(holder, others));
        }
    }
}
