package io.balsa.simulator.property.access;

import io.balsa.kv.store.KvStore;
import io.balsa.simulator.cluster.SimulatedCluster;

import java.util.HashMap;
import java.util.Map;

/// The state that each member must reach after its start, before it serves clients: everything that
/// was committed then.
public final class CatchUpTargets {
    private static final State EMPTY =
            new State(KvStore.FIRST_REVISION, AccessRules.FIRST.revision());

    private final Map<String, State> byAddress = new HashMap<>();

    /// How far a store has got.
    record State(long revision, long authRevision) {
        static State of(KvStore store) {
            return new State(store.revision(), store.auth().revision());
        }

        boolean isBefore(State other) {
            return revision < other.revision || authRevision < other.authRevision;
        }

        @Override
        public String toString() {
            return "revision %d and auth revision %d".formatted(revision, authRevision);
        }
    }

    public CatchUpTargets(SimulatedCluster cluster) {
        cluster.onStart(
                member -> byAddress.put(member.address(), State.of(cluster.ledger().store())));
    }

    /// The target of the member's latest start.
    State of(String address) {
        return byAddress.getOrDefault(address, EMPTY);
    }
}
