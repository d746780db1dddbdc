package io.balsa.simulator.property.watch;

import io.balsa.client.KeyChanges;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// A watch of the Java client has delivered exactly the committed changes up to each revision that
/// it reports, however often it was resumed. The other properties of watches judge single streams.
public record JavaWatchesAreReliable(World world, Ledger ledger) implements Property {
    /// The listener for a watch of a prefix, which begins at `startRevision`.
    public Consumer<KeyChanges> listener(String prefix, long startRevision) {
        var next = new AtomicLong(startRevision);
        return batch -> {
            world.count("watches: delivered by the Java client");
            var due = changes(prefix, next.get(), batch.revision());
            var delivered =
                    batch.changes().stream()
                            .map(KeyChanges.Change::current)
                            .map(each -> describe(each.name(), each.modRevision()))
                            .toList();
            if (!delivered.equals(due)) {
                world.fail(
                        getClass(),
                        "a watch reaches revision %d with %s instead of %s"
                                .formatted(batch.revision(), delivered, due));
            }
            next.accumulateAndGet(batch.revision() + 1, Math::max);
        };
    }

    /// The committed changes of a prefix in the revisions from `first` to `last`.
    public List<String> changes(String prefix, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(ledger::changesAt)
                .flatMap(List::stream)
                .filter(change -> change.key().text().startsWith(prefix))
                .map(change -> describe(change.key().text(), change.keyValue().modRevision()))
                .toList();
    }

    private static String describe(String key, long revision) {
        return key + "@" + revision;
    }
}
