package io.balsa.kv.store;

import io.balsa.kv.store.codec.CommandFormat;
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
import io.balsa.kv.store.model.SessionLimits;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.core.EntryId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// A store with a log in front of it: commands go through their encoded form, as in production.
public final class LoggedStore {
    public final KvStore store;
    private long index;

    public LoggedStore() {
        this(SessionLimits.DEFAULT);
    }

    public LoggedStore(SessionLimits limits) {
        this(new KvStore(limits));
    }

    LoggedStore(KvStore store) {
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

    DeleteResult delete(KeyRange keys) {
        return (DeleteResult) apply(new DeleteRange(keys, true));
    }

    DeleteResult delete(String key) {
        return delete(KeyRange.of(Bytes.of(key)));
    }

    RangeResult read(RangeQuery query) {
        return (RangeResult) store.read(query);
    }

    @Nullable KeyValue get(String key) {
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
