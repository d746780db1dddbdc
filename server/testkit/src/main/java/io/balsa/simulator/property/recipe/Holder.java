package io.balsa.simulator.property.recipe;

import io.balsa.client.LeaseState;
import io.balsa.client.recipes.HeldLock;
import io.balsa.kv.store.model.Bytes;
import io.balsa.simulator.cluster.SimulatedApiClient;

/// An application that has acquired a lock, a permit or leadership, and may have lost it since.
public record Holder(SimulatedApiClient client, RecipeKind kind, HeldLock lock) {
    /// Whether the application considers itself the holder.
    public boolean isHolding() {
        return client.isAlive() && lock.state() != LeaseState.LOST;
    }

    Bytes key() {
        return Bytes.owning(lock.key().toArray());
    }

    @Override
    public String toString() {
        return "%s (%s, token %d)".formatted(client, kind, lock.fencingToken());
    }
}
