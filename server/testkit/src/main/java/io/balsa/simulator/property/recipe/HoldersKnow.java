package io.balsa.simulator.property.recipe;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

/// A holder knows that its lock is lost before the cluster deletes its key, and so before another
/// client can acquire it.
public record HoldersKnow(World world, Ledger ledger, Holders holders) implements Property {
    /// Checks the present holders. Call it after every command and every acquisition.
    public void checkHolders() {
        for (var holder : holders.current()) {
            var found = (RangeResult) ledger.store().read(RangeQuery.of(KeyRange.of(holder.key())));
            if (found.count() == 0) {
                world.fail(
                        getClass(),
                        holder + " still considers itself the holder, but its key is deleted");
            }
        }
    }
}
