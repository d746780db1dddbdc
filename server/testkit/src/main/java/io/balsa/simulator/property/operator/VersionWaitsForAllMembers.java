package io.balsa.simulator.property.operator;

import io.balsa.kv.store.KvStore;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

/// The cluster version does not rise while a member is too old for it. Such a member would have to
/// stop, or it would diverge.
public final class VersionWaitsForAllMembers implements Property {
    private final SimulatedCluster cluster;
    private final CommittedMemberships history;
    private int version = KvStore.FIRST_VERSION;

    public VersionWaitsForAllMembers(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.history = cluster.memberships();
        cluster.ledger().listen(_ -> onCommit());
        cluster.onStart(this::onStart);
    }

    private void onCommit() {
        if (cluster.ledger().store().version() > version) {
            version = cluster.ledger().store().version();
            cluster.world().count("upgrade: the cluster version rose");
            cluster.members().stream()
                    .filter(member -> member.version() < version)
                    .forEach(this::onTooOld);
        }
    }

    /// An old leader stops before the ledger sees the new version.
    private void onStart(SimulatedServer member) {
        cluster.world()
                .whenDone(
                        member.running().kernel().failure(),
                        (cause, _) -> {
                            if (SimulatedServer.isTooOld(cause)) {
                                onTooOld(member);
                            }
                        });
    }

    /// No one waits for a member that was removed.
    private void onTooOld(SimulatedServer member) {
        if (history.latest().isMember(member.id())) {
            cluster.world()
                    .fail(
                            getClass(),
                            "the cluster version rose while %s is too old for it"
                                    .formatted(member));
        }
    }
}
