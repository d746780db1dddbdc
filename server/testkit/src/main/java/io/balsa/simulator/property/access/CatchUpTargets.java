package io.balsa.simulator.property.access;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.model.LogTrust;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The state that each member must reach after its start, before it serves clients.
///
/// A member with an intact log must apply all of it that was committed when it started. That
/// includes everything that it had applied and stored before. A member that is new, was wiped or
/// has discarded corrupt data must apply everything that was committed when it started.
public final class CatchUpTargets {
    private static final State EMPTY =
            new State(KvStore.FIRST_REVISION, AccessRules.FIRST.revision());

    private final NavigableMap<Long, State> byIndex = new TreeMap<>(Map.of(0L, EMPTY));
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
        var ledger = cluster.ledger();
        ledger.listen(commit -> byIndex.put(commit.id().index(), State.of(ledger.store())));
        cluster.onStart(this::onStart);
    }

    private void onStart(SimulatedServer member) {
        var state = member.state();
        var index =
                state.logTrust() == LogTrust.PROVEN ? state.lastEntry().index() : Long.MAX_VALUE;
        byAddress.put(member.address(), requireNonNull(byIndex.floorEntry(index)).getValue());
    }

    /// The target of the member's latest start.
    State of(String address) {
        return byAddress.getOrDefault(address, EMPTY);
    }
}
