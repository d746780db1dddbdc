package io.balsa.simulator.property.recipe;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/// A resource that checks fencing tokens accepts no write from an earlier holder after one from a
/// later holder, whatever the clocks do.
public final class OneHolderWrites implements Property {
    private final World world;
    private final Ledger ledger;
    private final Map<String, Holder> lastWriters = new HashMap<>();

    public OneHolderWrites(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
    }

    public void onAccepted(String resource, Holder writer) {
        var last = lastWriters.put(resource, writer);
        if (last != null && !last.equals(writer) && enqueuedAt(writer) < enqueuedAt(last)) {
            world.fail(
                    getClass(),
                    "'%s' accepts a write of %s after one of the later holder %s"
                            .formatted(resource, writer, last));
        }
    }

    /// The true order of holders is that in which their keys were created.
    private long enqueuedAt(Holder holder) {
        var key = holder.key();
        return LongStream.rangeClosed(1, ledger.revision())
                .filter(revision ->
                        ledger.changesAt(revision).stream()
                                .map(KeyChange::key)
                                .anyMatch(key::equals))
                .findFirst()
                .orElseThrow();
    }
}
