package io.balsa.simulator.property.storage;

import io.balsa.kv.store.KvStore;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.Map;

/// After each command, every member has the same logical size, index size and compacted revision,
/// whether it has replayed the log or restored a snapshot. Otherwise they would disagree on which
/// writes the quota rejects.
public final class SizesAgree implements Property {
    private final World world;
    private final Map<Long, Sizes> byIndex = new HashMap<>();

    private record Sizes(long sizeBytes, long indexBytes, long compactedRevision) {
        static Sizes of(KvStore store) {
            return new Sizes(
                    store.space().sizeBytes(),
                    store.space().indexBytes(),
                    store.compactedRevision());
        }
    }

    public SizesAgree(World world, Ledger ledger) {
        this.world = world;
        ledger.listen(commit -> byIndex.put(commit.id().index(), Sizes.of(ledger.store())));
        ledger.listenToReplicas((member, replica, id) -> verify(member, replica, id.index()));
    }

    private void verify(SimulatedServer member, KvStore replica, long index) {
        var sizes = Sizes.of(replica);
        if (!sizes.equals(byIndex.get(index))) {
            world.fail(
                    getClass(),
                    "after entry %d, %s has %s instead of %s"
                            .formatted(index, member, sizes, byIndex.get(index)));
        }
    }
}
