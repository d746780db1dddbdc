package io.balsa.server.api.admin;

import static io.balsa.server.api.etcd.ByteStrings.bytes;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.Compare;
import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.RangeQuery;
import io.balsa.kv.store.RangeQuery.Projection;
import io.balsa.raft.node.Consistency;
import io.balsa.server.api.etcd.SessionHeader;
import io.balsa.server.service.store.WriteNumber;
import io.balsa.wire.v1.CompareAndSet;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.HeldLock;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.Put;
import io.balsa.wire.v1.Range;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Converts requests for keys. An invalid one causes an [IllegalArgumentException] with a message
/// for the client.
final class KvRequests {
    private KvRequests() {}

    static Operation operation(ExecuteRequest request) {
        return switch (request.getCommandCase()) {
            case PUT -> put(request.getPut());
            case DELETE -> {
                var delete = request.getDelete();
                var keys = new KeyRange(bytes(delete.getKey()), bytes(delete.getEnd()));
                yield new Operation.DeleteRange(keys, delete.getPrevious());
            }
            case GET ->
                    RangeQuery.of(KeyRange.of(bytes(request.getGet().getKey())))
                            .at(revision(request.getGet().getRevision()));
            case COMPARE_AND_SET -> compareAndSet(request.getCompareAndSet());
            case RANGE -> range(request.getRange());
            case OPEN_SESSION -> new Operation.Txn(List.of(), List.of(), List.of());
            case COMPACT, HISTORY -> throw new IllegalArgumentException("no operation");
            case COMMAND_NOT_SET ->
                    throw new IllegalArgumentException(
                            "no command: set put, delete, get, compare_and_set, range,"
                                    + " compact, history or open_session");
        };
    }

    private static Operation put(Put put) {
        if (put.getKeepLease() && put.getLease() != 0) {
            throw new IllegalArgumentException("lease and keep_lease exclude each other");
        }
        var lease = put.getKeepLease() ? null : put.getLease();
        return new Operation.Put(
                bytes(put.getKey()), bytes(put.getValue()), lease, put.getPrevious());
    }

    private static Operation range(Range range) {
        var keys = new KeyRange(bytes(range.getKey()), bytes(range.getEnd()));
        if (range.getKeysOnly() && range.getCountOnly()) {
            throw new IllegalArgumentException("keys_only and count_only exclude each other");
        }
        var projection = range.getKeysOnly() ? Projection.KEYS : Projection.PAIRS;
        return RangeQuery.of(keys)
                .at(revision(range.getRevision()))
                .limited(Integer.toUnsignedLong(range.getLimit()))
                .projected(range.getCountOnly() ? Projection.COUNT : projection);
    }

    /// Revisions are unsigned in messages and signed here. One that is too large is in the future
    /// in both cases.
    static long revision(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    /// The requested number of changes of a key.
    static int changesMax(History history) {
        var wanted = Integer.toUnsignedLong(history.getLimit());
        return wanted == 0 ? KvStore.HISTORY_MAX : (int) Math.min(wanted, KvStore.HISTORY_MAX);
    }

    /// If the key is not as expected, its present pair is read.
    private static Operation compareAndSet(CompareAndSet wanted) {
        var key = bytes(wanted.getKey());
        if (wanted.getLease() != 0 && !wanted.hasUpdate()) {
            throw new IllegalArgumentException("a key that is deleted can have no lease");
        }
        Operation update =
                wanted.hasUpdate()
                        ? new Operation.Put(
                                key, bytes(wanted.getUpdate()), wanted.getLease(), false)
                        : new Operation.DeleteRange(KeyRange.of(key), false);
        return new Operation.Txn(
                List.of(expected(wanted, key)),
                List.of(update),
                List.of(RangeQuery.of(KeyRange.of(key))));
    }

    private static Compare expected(CompareAndSet wanted, Bytes key) {
        return switch (wanted.getExpectedCase()) {
            case ABSENT -> {
                if (!wanted.getAbsent()) {
                    throw new IllegalArgumentException(
                            "absent must be true: to expect any other state, say which");
                }
                yield Compare.absent(key);
            }
            case VALUE -> Compare.valueIs(key, bytes(wanted.getValue()));
            case MOD_REVISION -> Compare.unchangedSince(key, wanted.getModRevision());
            case VERSION ->
                    new Compare.OfNumber(
                            KeyRange.of(key),
                            Compare.Attribute.VERSION,
                            Compare.Relation.EQUAL,
                            wanted.getVersion());
            case LOCK -> held(wanted.getLock());
            case EXPECTED_NOT_SET ->
                    throw new IllegalArgumentException(
                            "nothing is expected: set absent, value, mod_revision, version or"
                                    + " lock");
        };
    }

    /// The key of a holder exists for as long as it holds the lock.
    private static Compare held(HeldLock lock) {
        if (lock.getFencingToken() == 0) { // That of all keys that do not exist.
            throw new IllegalArgumentException("a fencing token is at least 1");
        }
        return new Compare.OfNumber(
                KeyRange.of(bytes(lock.getKey())),
                Compare.Attribute.CREATE_REVISION,
                Compare.Relation.EQUAL,
                lock.getFencingToken());
    }

    static @Nullable WriteNumber once(ExecuteRequest request) {
        return request.hasOnce() ? SessionHeader.number(request.getOnce()) : null;
    }

    static Consistency consistency(ExecuteRequest request) {
        var wanted =
                switch (request.getCommandCase()) {
                    case GET -> request.getGet().getConsistency();
                    case HISTORY -> request.getHistory().getConsistency();
                    default -> request.getRange().getConsistency();
                };
        return switch (wanted) {
            case CONSISTENCY_UNSPECIFIED, CONSISTENCY_LINEARIZABLE, CONSISTENCY_FOLLOWER ->
                    Consistency.LINEARIZABLE;
            case CONSISTENCY_LOCAL -> Consistency.LOCAL;
            case UNRECOGNIZED -> Consistency.LINEARIZABLE; // Of a later version: the safest.
        };
    }
}
