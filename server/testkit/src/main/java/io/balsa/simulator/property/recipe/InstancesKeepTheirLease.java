package io.balsa.simulator.property.recipe;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.Map;

/// The key of a service instance never returns to an older lease. Its application renews only the
/// newest one, so the instance would vanish although it is healthy.
public final class InstancesKeepTheirLease implements Property {
    private final World world;
    private final String prefix;

    /// The log index of each lease's grant.
    private final Map<Long, Long> grantedAt = new HashMap<>();

    /// The log index of the grant of each key's latest lease.
    private final Map<Bytes, Long> latestGrant = new HashMap<>();

    /// @param prefix of the keys of the service registry
    public InstancesKeepTheirLease(World world, Ledger ledger, String prefix) {
        this.world = world;
        this.prefix = prefix;
        ledger.listen(this::onCommit);
    }

    private void onCommit(Ledger.Commit commit) {
        if (commit.command() instanceof Command.GrantLease grant) {
            grantedAt.putIfAbsent(grant.id(), commit.id().index());
        }
        for (var change : commit.changes()) {
            var key = change.key();
            if (!change.isDelete() && key.isText() && key.text().startsWith(prefix)) {
                var lease = change.keyValue().lease();
                long grant = requireNonNull(grantedAt.get(lease));
                if (grant < latestGrant.merge(key, grant, Math::max)) {
                    world.fail(
                            getClass(), "%s returns to its earlier lease %x".formatted(key, lease));
                }
            }
        }
    }
}
