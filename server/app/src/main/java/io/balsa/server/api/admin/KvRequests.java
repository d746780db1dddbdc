package io.balsa.server.api.admin;

import static io.balsa.server.service.codec.ByteStrings.bytes;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.LeaseCopy;
import io.balsa.kv.store.command.Command.Replay;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.api.etcd.SessionHeader;
import io.balsa.server.service.codec.ByteStrings;
import io.balsa.server.service.store.IdempotencyToken;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.Put;
import io.balsa.wire.v1.ReplayRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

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
            case OPEN_SESSION -> new Operation.Txn(List.of(), List.of(), List.of());
            case HISTORY -> throw new IllegalArgumentException("not an operation");
            case COMMAND_NOT_SET ->
                    throw new IllegalArgumentException(
                            "no command: set put, delete, get, history or open_session");
        };
    }

    private static Operation put(Put put) {
        if (put.getKeepLease() && put.getLease() != 0) {
            throw new IllegalArgumentException("lease and keep_lease are mutually exclusive");
        }
        var lease = put.getKeepLease() ? null : put.getLease();
        return new Operation.Put(
                bytes(put.getKey()), bytes(put.getValue()), lease, put.getPrevious());
    }

    /// Revisions are unsigned in messages and signed here. One that is too large is in the future
    /// in both cases.
    private static long revision(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    /// The requested number of changes of a key.
    static int changesMax(History history) {
        var wanted = Integer.toUnsignedLong(history.getLimit());
        return wanted == 0 ? KvStore.HISTORY_MAX : (int) Math.min(wanted, KvStore.HISTORY_MAX);
    }

    static @Nullable IdempotencyToken idempotencyKey(ExecuteRequest request) {
        return request.hasIdempotencyKey()
                ? SessionHeader.number(request.getIdempotencyKey())
                : null;
    }

    static Consistency consistency(ExecuteRequest request) {
        var wanted =
                request.hasGet()
                        ? request.getGet().getConsistency()
                        : request.getHistory().getConsistency();
        return switch (wanted) {
            case CONSISTENCY_UNSPECIFIED, CONSISTENCY_LINEARIZABLE, CONSISTENCY_FOLLOWER ->
                    Consistency.LINEARIZABLE;
            case CONSISTENCY_LOCAL -> Consistency.LOCAL;
            case UNRECOGNIZED -> Consistency.LINEARIZABLE; // From a later version: use the safest.
        };
    }

    static Replay replay(ReplayRequest request) {
        var leases =
                request.getLeasesList().stream()
                        .map(lease ->
                                new LeaseCopy(
                                        lease.getId(), lease.getTtlMs(), lease.getRemainingMs()));
        var changes =
                IntStream.range(0, request.getChangesCount()).mapToObj(i -> change(request, i));
        return new Replay(
                request.getAfter(),
                request.getThrough(),
                request.getCompacted(),
                leases.toList(),
                changes.toList());
    }

    private static KeyValue change(ReplayRequest request, int index) {
        var change = request.getChanges(index);
        var subRevision =
                index < request.getSubRevisionsCount() ? request.getSubRevisions(index) : 0;
        return new KeyValue(
                ByteStrings.bytes(change.getKey()),
                ByteStrings.bytes(change.getValue()),
                change.getCreateRevision(),
                change.getModRevision(),
                change.getVersion(),
                change.getLease(),
                subRevision);
    }
}
