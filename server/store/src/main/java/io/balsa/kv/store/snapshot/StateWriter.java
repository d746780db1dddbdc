package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.mvcc.MvccStore.Source;
import io.balsa.kv.store.session.SessionState;
import io.balsa.kv.store.session.Sessions;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Writes a full snapshot, or a delta that follows one; [StateReader] reads them. Key-values are in
/// key order and sessions in LRU order, so equal states have equal bytes.
///
///     state = header
///             the key-values at revision `compactedRevision`, each: 1 u8, kv; then 0 u8
///             changes
///     delta = 'D' u8, the revision that it continues u64, header, changes
///
///     header = version u32, revision u64, compactedRevision u64, changesFrom u64
///              clusterVersion u32, rejectsPuts u8, quota u64
///              owners u32, each: name, evicted, tombstones u32, each: name
///                                sessions u32, each: session
///              leases u32, each: id u64, ttlMillis u64, remainingMillis u64, renewals u64
///              users, roles: see [AuthStateFormat]
///     session = name, evicted, lastRevision u64, needsTombstone u8, floor u64,
///               responses u32, each: serial u64, result
///     evicted = revision u64, hasLostTombstones u8
///     changes = the result of each change: 1 u8, kv; then 0 u8. Those of a state begin
///               with revision `changesFrom`, those of a delta after the one that it continues
///     kv = key, value, createRevision u64, modRevision u64, version u64, lease u64,
///          subRevision u32
///
/// Numbers are big-endian; names, keys and values are prefixed with their length (u32). Each
/// version of a key is written once, and a restore replays the changes on top of the key-values.
final class StateWriter {
    static final int VERSION = 6;

    /// The first byte of a delta.
    static final int DELTA = 'D';

    private static final int BUFFER_BYTES = 1 << 16;

    /// The encoded size of a key-value in a list, excluding its key and value.
    private static final int KEY_VALUE_BYTES = 1 + 3 * Integer.BYTES + 4 * Long.BYTES;

    private final DataOutputStream data;

    /// Batches the key-values of a list, because the stream takes a lock for every field.
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    StateWriter(OutputStream out) {
        data = new DataOutputStream(out);
    }

    /// Starts a delta. Its header follows.
    ///
    /// @param before the revision that it continues
    void delta(long before) throws IOException {
        data.writeByte(DELTA);
        data.writeLong(before);
    }

    void header(StateHeader header) throws IOException {
        data.writeInt(VERSION);
        data.writeLong(header.revisions().last());
        data.writeLong(header.revisions().compacted());
        data.writeLong(header.revisions().changesFrom());
        data.writeInt(header.clusterVersion());
        data.writeBoolean(header.rejectsPuts());
        data.writeLong(header.quota());
        data.writeInt(header.sessions().size());
        for (var owner : header.sessions()) {
            write(data, owner);
        }
        data.writeInt(header.leases().size());
        for (var lease : header.leases()) {
            data.writeLong(lease.id());
            data.writeLong(lease.ttlMillis());
            data.writeLong(lease.remainingMillis());
            data.writeLong(lease.renewals());
        }
        AuthStateFormat.write(header.auth(), data);
    }

    /// Writes a list of key-values or changes.
    void list(Source keyValues) throws IOException {
        try {
            keyValues.forEach(this::next);
            drain();
            data.writeBoolean(false);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void next(KeyValue keyValue) {
        try {
            var bytes = KEY_VALUE_BYTES + keyValue.bytes();
            if (bytes > buffer.remaining()) {
                drain();
            }
            if (bytes > buffer.remaining()) {
                data.writeBoolean(true);
                write(data, keyValue);
            } else {
                put(buffer.put((byte) 1), keyValue);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void drain() throws IOException {
        data.write(buffer.array(), 0, buffer.position());
        buffer.clear();
    }

    void flush() throws IOException {
        data.flush();
    }

    private static void write(DataOutputStream data, Sessions.Frozen owner) throws IOException {
        write(data, Bytes.of(owner.owner()));
        write(data, owner.evicted());
        data.writeInt(owner.tombstones().size());
        for (var name : owner.tombstones()) {
            write(data, name);
        }
        data.writeInt(owner.sessions().size());
        for (var session : owner.sessions()) {
            write(data, session);
        }
    }

    private static void write(DataOutputStream data, SessionState.Evicted evicted)
            throws IOException {
        data.writeLong(evicted.revision());
        data.writeBoolean(evicted.hasLostTombstones());
    }

    private static void write(DataOutputStream data, SessionState.Frozen session)
            throws IOException {
        write(data, session.name());
        write(data, session.beforeOpening());
        data.writeLong(session.writes().lastRevision());
        data.writeBoolean(session.writes().needsTombstone());
        data.writeLong(session.floor());
        data.writeInt(session.responses().size());
        for (var response : session.responses().entrySet()) {
            data.writeLong(response.getKey());
            write(data, response.getValue());
        }
    }

    private static char kind(KvResult result) {
        return switch (result) {
            case PutResult _ -> 'p';
            case DeleteResult _ -> 'd';
            case RangeResult _ -> 'r';
            case TxnResult _ -> 't';
            case CompactResult _ -> 'c';
            case AuthResult _ -> 'a';
            case SettingResult _ -> 'q';
            case LeaseResult _ -> 'l';
            case Rejected _ -> 'x';
        };
    }

    private static void write(DataOutputStream data, KvResult result) throws IOException {
        data.writeByte(kind(result));
        data.writeLong(result.revision());
        switch (result) {
            case PutResult(_, var previous) ->
                    write(data, previous == null ? List.of() : List.of(previous));
            case DeleteResult(_, var deleted, var previous) -> {
                data.writeLong(deleted);
                write(data, previous);
            }
            case RangeResult(_, var keyValues, var more, var count) -> {
                data.writeBoolean(more);
                data.writeLong(count);
                write(data, keyValues);
            }
            case TxnResult(_, var succeeded, var results) -> {
                data.writeBoolean(succeeded);
                data.writeInt(results.size());
                for (var inner : results) {
                    write(data, inner);
                }
            }
            case CompactResult _, AuthResult _, SettingResult _ -> {}
            case LeaseResult(_, var ttlMillis) -> {
                data.writeInt(ttlMillis.size());
                for (var each : ttlMillis) {
                    data.writeLong(each);
                }
            }
            case Rejected(_, var problem) -> data.writeUTF(problem.name());
        }
    }

    private static void write(DataOutputStream data, List<KeyValue> keyValues) throws IOException {
        data.writeInt(keyValues.size());
        for (var keyValue : keyValues) {
            write(data, keyValue);
        }
    }

    private static void write(DataOutputStream data, KeyValue keyValue) throws IOException {
        var bytes = ByteBuffer.allocate(Math.toIntExact(KEY_VALUE_BYTES + keyValue.bytes()));
        put(bytes, keyValue);
        data.write(bytes.array(), 0, bytes.position());
    }

    private static void put(ByteBuffer target, KeyValue keyValue) {
        target.putInt(keyValue.key().size()).put(keyValue.key().array());
        target.putInt(keyValue.value().size()).put(keyValue.value().array());
        target.putLong(keyValue.createRevision()).putLong(keyValue.modRevision());
        target.putLong(keyValue.version()).putLong(keyValue.lease()).putInt(keyValue.subRevision());
    }

    private static void write(DataOutputStream data, Bytes bytes) throws IOException {
        data.writeInt(bytes.size());
        data.write(bytes.array());
    }
}
