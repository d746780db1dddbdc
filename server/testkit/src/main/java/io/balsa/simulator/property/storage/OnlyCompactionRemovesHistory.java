package io.balsa.simulator.property.storage;

import io.balsa.kv.store.command.Command;
import io.balsa.server.config.Settings;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.CompactionRequest;

import java.util.HashSet;
import java.util.Set;

/// The store is compacted only at a revision that a client has requested, or that the retention of
/// some member allows. Every member can read all later history from its files.
public final class OnlyCompactionRemovesHistory implements Property {
    private final SimulatedCluster cluster;
    private final Set<Long> requested = new HashSet<>();

    /// The shortest retention of any member so far, in revisions.
    private long retention = Long.MAX_VALUE;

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
        cluster.onStart(member ->
                retention = Math.min(retention, member.config().get(Settings.HISTORY_REVISIONS)));
        cluster.ledger().listen(this::onCommit);
    }

    private void onCommit(Ledger.Commit commit) {
        if (commit.command() instanceof Command.Compact(var revision)
                && !requested.contains(revision)) {
            var kept = cluster.ledger().revision() - revision;
            cluster.world().count("storage: the retention compacts");
            if (kept < retention) {
                cluster.world()
                        .fail(
                                getClass(),
                                "an unrequested compaction at %d keeps only %d revisions"
                                        .formatted(revision, kept));
            }
        }
    }

    @Override
    public void check() {
        ReplicaContent.verify(cluster, getClass());
    }
}
