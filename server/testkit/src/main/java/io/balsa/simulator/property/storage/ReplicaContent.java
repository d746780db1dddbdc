package io.balsa.simulator.property.storage;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;

import java.util.List;

/// Compares all that the members' stores can serve with the ledger.
final class ReplicaContent {
    private ReplicaContent() {}

    /// Reports a violation of `property` if an active member lacks something.
    static void verify(SimulatedCluster cluster, Class<?> property) {
        for (var member : cluster.activeMembers()) {
            try {
                if (!isComplete(member.running().replica(), cluster.ledger())) {
                    cluster.world().fail(property, member + " has other keys or another history");
                }
            } catch (ValueUnavailableException | CompactedRevisionException failure) {
                cluster.world().fail(property, member + ": " + failure.getMessage());
            }
        }
    }

    private static boolean isComplete(KvStore replica, Ledger ledger)
            throws CompactedRevisionException {
        var oldest = Math.max(KvStore.FIRST_REVISION, replica.compactedRevision());
        var keyValues = List.copyOf(ledger.keyValuesAt(oldest).values());
        var isComplete =
                replica.read(RangeQuery.of(KeyRange.ALL).at(oldest))
                                instanceof KvResult.RangeResult range
                        && range.keyValues().equals(keyValues);
        for (var next = oldest + 1; isComplete && next <= replica.revision(); ) {
            var revisions = replica.changes().since(next, Integer.MAX_VALUE);
            isComplete = !revisions.isEmpty();
            for (var changes : revisions) {
                isComplete &= changes.list().equals(ledger.changesAt(next++));
            }
        }
        return isComplete;
    }
}
