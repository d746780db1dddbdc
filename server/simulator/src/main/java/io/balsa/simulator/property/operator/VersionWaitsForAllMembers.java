package io.balsa.simulator.property.operator;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.Membership;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;

/// The cluster version does not rise while a member is too old for it. Such a member would have to
/// stop, or it would diverge.
public final class VersionWaitsForAllMembers implements Property {
    private final SimulatedCluster cluster;
    private int version = KvStore.FIRST_VERSION;

    public VersionWaitsForAllMembers(SimulatedCluster cluster) {
        var history = cluster.memberships();
        this.cluster = cluster;
        cluster.ledger()
                .listen(_ -> {
                    if (cluster.ledger().store().version() > version) {
                        version = cluster.ledger().store().version();
                        onRise(history.latest());
                    }
                });
    }

    private void onRise(Membership membership) {
        cluster.world().count("upgrade: the cluster version rose");
        for (var member : cluster.members()) {
            if (membership.isMember(member.id()) && member.version() < version) {
                cluster.world()
                        .fail(
                                getClass(),
                                "the cluster version rose to %d while %s supports only %d"
                                        .formatted(version, member, member.version()));
            }
        }
    }
}
