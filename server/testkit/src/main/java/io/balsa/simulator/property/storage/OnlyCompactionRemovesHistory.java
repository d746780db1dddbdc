package io.balsa.simulator.property.storage;

import io.balsa.kv.store.command.Command;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.CompactionRequest;

import java.util.HashSet;
import java.util.Set;

/// The store is compacted only at a revision that a client has requested, or that the retention of
/// some member allows. Without a retention, it must have come near its quota. Every member can read
/// all later history from its files.
public final class OnlyCompactionRemovesHistory implements Property {
    private final SimulatedCluster cluster;
    private final Set<Long> requested = new HashSet<>();

    /// The shortest retention of any member so far, in revisions.
    private long retention = Long.MAX_VALUE;

    private boolean hasMemberWithoutRetention;
    private boolean wasNearQuota;

    public OnlyCompactionRemovesHistory(SimulatedCluster cluster) {
        this.cluster = cluster;
        var observer =
                new CallObserver() {
                    @Override
                    public void onRequest(Object request) {
                        if (request instanceof CompactionRequest compaction) {
                            requested.add(compaction.getRevision());
                        }
                    }
                };
        cluster.clientNetwork().observe(_ -> observer);
        cluster.onStart(member -> {
            var history = member.config().member().history();
            retention = Math.min(retention, history.revisions());
            hasMemberWithoutRetention |= history.fitsQuota();
        });
        cluster.ledger().listen(this::onCommit);
    }

    private void onCommit(Ledger.Commit commit) {
        var space = cluster.ledger().store().space();
        wasNearQuota |=
                isNear(space.sizeBytes(), space.quota().bytes())
                        || isNear(space.indexBytes(), space.quota().indexBytes());
        if (commit.command() instanceof Command.Compact(var revision)
                && !requested.contains(revision)) {
            var kept = cluster.ledger().revision() - revision;
            cluster.world().count("storage: the retention compacts");
            if (kept < retention && !(hasMemberWithoutRetention && wasNearQuota)) {
                cluster.world()
                        .fail(
                                getClass(),
                                "an unrequested compaction at %d keeps only %d revisions"
                                        .formatted(revision, kept));
            }
        }
    }

    private static boolean isNear(long usedBytes, long limitBytes) {
        return limitBytes > 0 && usedBytes >= 0.8 * limitBytes;
    }

    @Override
    public void check() {
        ReplicaContent.verify(cluster, getClass());
    }
}
