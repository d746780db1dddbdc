package io.balsa.server.features.backup;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.ObjectStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// An object store that reports an object as damaged if it stays unreadable while another can be
/// read, as after a move to an archival storage class, or the loss of its encryption key. An outage
/// is never damage, because a repair may give up earlier restore points. Not thread-safe.
final class UnreadableObjects implements ObjectStore {
    private static final int FAILURES_MIN = 10;
    private static final long NANOS_MIN = MINUTES.toNanos(1);

    private final ObjectStore store;
    private final LongSupplier clock;
    private final Map<String, Failures> unreadable = new HashMap<>();

    /// The object that was last written or read.
    private @Nullable String witness;

    /// The failures since an object was last read, each followed by a read of the witness.
    private record Failures(int count, long firstNanos) {}

    UnreadableObjects(ObjectStore store, LongSupplier clock) {
        this.store = store;
        this.clock = clock;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        store.put(name, content);
        onIntact(name);
    }

    @Override
    public byte[] get(String name) throws IOException {
        try {
            var content = store.get(name);
            onIntact(name);
            return content;
        } catch (DamagedObjectException missing) {
            unreadable.remove(name);
            throw missing;
        } catch (IOException failure) {
            if (canReadAnother(name) && hasFailedForLong(name)) {
                throw new DamagedObjectException(
                        name, "cannot be read: " + failure.getMessage(), failure);
            }
            throw failure;
        }
    }

    private void onIntact(String name) {
        unreadable.remove(name);
        witness = name;
    }

    private boolean canReadAnother(String name) {
        if (witness == null || witness.equals(name)) {
            return false;
        }
        try {
            store.get(witness);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean hasFailedForLong(String name) {
        var now = clock.getAsLong();
        var before = unreadable.getOrDefault(name, new Failures(0, now));
        unreadable.put(name, new Failures(before.count + 1, before.firstNanos));
        return before.count + 1 >= FAILURES_MIN && now - before.firstNanos >= NANOS_MIN;
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) throws IOException {
        return store.list(directory, after, namesMax);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        store.delete(names);
        names.forEach(unreadable::remove);
    }
}
