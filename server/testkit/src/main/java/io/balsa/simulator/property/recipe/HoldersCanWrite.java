package io.balsa.simulator.property.recipe;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

/// A resource that checks fencing tokens never rejects the current holder.
public record HoldersCanWrite(World world, Holders holders) implements Property {
    public void onRejected(String resource, Holder writer) {
        if (holders.current().contains(writer)) {
            world.fail(
                    getClass(),
                    "'%s' rejects the token of its holder %s".formatted(resource, writer));
        }
    }
}
