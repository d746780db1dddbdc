package io.balsa.verification.race;

import static io.balsa.verification.race.RaceCheck.check;
import static io.balsa.verification.race.RaceCheck.inParallel;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.files.ValueCache;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.model.EntryId;

import java.util.ArrayList;
import java.util.List;

/// What workers read while the apply thread writes.
public final class StoreRaces {
    private StoreRaces() {}

    /// A read from the cache takes no lock, while the ring overwrites its value.
    static void valueCache() {
        var cache =
                new ValueCache(
                        (keyValue, target) -> value(keyValue.modRevision()).writeTo(target), 4);
        var first = write(cache, 1);

        inParallel(
                () -> check(first.value().equals(value(1)), "a read has got another value"),
                () -> write(cache, 2));
    }

    private static KeyValue write(ValueCache cache, long revision) {
        var written =
                KeyValue.created(Bytes.of("k"), value(revision), revision, 0, 0)
                        .toBeStoredIn(cache);
        cache.onWritten(List.of(new KeyChange(written, null)));
        return written;
    }

    private static Bytes value(long revision) {
        return Bytes.of("abc" + revision);
    }

    /// A range is read from the index and the revision files as of its revision, while later ones
    /// are applied.
    static void readView() {
        var store = smallStore();
        put(store, "a");
        put(store, "c");
        var view = store.frozenKeyValues();

        inParallel(
                () -> {
                    var values = new ArrayList<Bytes>();
                    view.scan(KeyRange.ALL, keyValue -> values.add(keyValue.value()));
                    check(values.equals(List.of(value(2), value(3))), "a view has changed");
                },
                () -> {
                    put(store, "a");
                    put(store, "b");
                });
    }

    /// Without a cache, and with one change in memory.
    public static KvStore smallStore() {
        return new KvStore(
                new MemoryDisk(), StoreOptions.DEFAULT.withCacheBytes(0).withRecentChangesMax(1));
    }

    public static void put(KvStore store, String key) {
        var revision = store.revision() + 1;
        var put = new Operation.Put(Bytes.of(key), value(revision), false);
        store.apply(new EntryId(1, revision), CommandFormat.encode(put));
    }
}
