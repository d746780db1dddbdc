package io.balsa.simulator.property.lease;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.Map;
import java.util.TreeMap;

/// The end of a lease deletes all keys that are attached to it, and no others. If that takes
/// several commands, the lease stays in the store until the last one. A key is attached to the
/// lease of its last put.
public final class KeysVanishWithTheirLease implements Property {
    private final World world;
    private final Ledger ledger;
    private final Map<Bytes, Long> attached = new TreeMap<>();

    /// Observes the leases of all workloads.
    public KeysVanishWithTheirLease(SimulatedCluster cluster) {
        this.world = cluster.world();
        this.ledger = cluster.ledger();
        ledger.listen(this::onCommit);
    }

    private void onCommit(Ledger.Commit commit) {
        var endsLeases =
                commit.command() instanceof RevokeLease
                        || commit.command() instanceof CheckpointLeases;
        for (var change : commit.changes()) {
            var before = attached.remove(change.key());
            if (change.keyValue().lease() != 0) {
                attached.put(change.key(), change.keyValue().lease());
            }
            if (endsLeases) {
                world.count("leases: a key vanishes");
                if (before == null || ledger.isAlive(before)) {
                    world.fail(
                            getClass(),
                            change.key() + " has vanished with a lease that is not its own");
                }
            }
        }
        attached.forEach((key, lease) -> {
            if (ledger.store().lease(lease) == null) {
                world.fail(getClass(), "%s has survived its lease %x".formatted(key, lease));
            } else if (endsLeases && !ledger.isAlive(lease)) {
                world.count("leases: a key is left for the next step");
            }
        });
    }
}
