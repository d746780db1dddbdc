package io.balsa.simulator.property.recipe;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

/// No application passes a barrier that was set throughout its wait.
public final class BarriersHold implements Property {
    private final World world;

    /// The revision since which the barrier is set; [Long#MAX_VALUE] while it is not.
    private long setSince = Long.MAX_VALUE;

    public BarriersHold(World world) {
        this.world = world;
    }

    /// The cluster has changed the key of the barrier.
    public void onCommitted(KeyChange change) {
        setSince = change.isDelete() ? Long.MAX_VALUE : change.keyValue().createRevision();
    }

    public boolean isSet() {
        return setSince != Long.MAX_VALUE;
    }

    /// A client has passed the barrier.
    ///
    /// @param revision that of the cluster when the wait began
    public void onPassed(SimulatedApiClient client, long revision) {
        if (setSince <= revision) {
            world.fail(
                    getClass(),
                    "%s passes the barrier, which is set since revision %d"
                            .formatted(client, setSince));
        }
    }
}
