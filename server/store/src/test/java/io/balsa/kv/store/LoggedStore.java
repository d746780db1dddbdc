package io.balsa.kv.store;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A store with a log in front of it: commands go through their encoded form, as in production.
public final class LoggedStore {
    /// Sizes at which a few commands reach every path of the storage engine.
    public static final StoreOptions TINY =
            StoreOptions.DEFAULT.withCacheBytes(500).withFileBytes(2_000).withRecentChangesMax(8);

    public final KvStore store;
    private long index;

    public LoggedStore() {
        this(SessionLimits.DEFAULT);
    }

    public LoggedStore(SessionLimits limits) {
        this(TINY.withLimits(limits, KvStore.REVOKE_KEYS_MAX));
    }

    public LoggedStore(StoreOptions options) {
        this(new KvStore(new MemoryDisk(), options));
    }

    public LoggedStore(KvStore store) {
        this.store = store;
    }

    /// The index of the last entry.
    long lastIndex() {
        return index;
    }

    public KvResult apply(ByteBuffer command) {
        return store.apply(new EntryId(1, ++index), command).result();
    }

    public KvResult apply(Operation command) {
        return apply(CommandFormat.encode(command));
    }

    public KvResult apply(Operation command, SessionSerial sessionSerial) {
        return apply(CommandFormat.encode(command, sessionSerial));
    }

    public PutResult put(String key, String value) {
        return (PutResult) apply(new Put(Bytes.of(key), Bytes.of(value), true));
    }

    public DeleteResult delete(KeyRange keys) {
        return (DeleteResult) apply(new DeleteRange(keys, true));
    }

    public DeleteResult delete(String key) {
        return delete(KeyRange.of(Bytes.of(key)));
    }

    public KvResult compact(long revision) {
        return apply(CommandFormat.encode(new Command.Compact(revision)));
    }

    /// Stores a snapshot, and frees all disk space that it allows to. Returns the snapshot.
    public byte[] checkpointAndClean() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var view = store.view()) {
            view.writeTo(bytes);
            view.onStored();
        }
        while (store.upkeep().clean(1_000)) {
            // Each call is one step.
        }
        return bytes.toByteArray();
    }

    /// The changes of all revisions from `revision` on.
    public List<RevisionChanges> changesFrom(long revision) throws CompactedRevisionException {
        var all = new ArrayList<RevisionChanges>();
        for (var some = store.changes().since(revision, 100);
                !some.isEmpty();
                some = store.changes().since(all.getLast().revision() + 1, 100)) {
            all.addAll(some);
        }
        return all;
    }

    public RangeResult read(RangeQuery query) {
        return (RangeResult) store.read(query);
    }

    public @Nullable KeyValue get(String key) {
        var keyValues = read(RangeQuery.of(KeyRange.of(Bytes.of(key)))).keyValues();
        return keyValues.isEmpty() ? null : keyValues.getFirst();
    }

    /// The keys that a query returns, separated by spaces.
    String keys(RangeQuery query) {
        return keys(read(query));
    }

    static String keys(RangeResult result) {
        return String.join(
                " ", result.keyValues().stream().map(keyValue -> keyValue.key().text()).toList());
    }
}
