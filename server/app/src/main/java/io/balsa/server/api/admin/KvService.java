package io.balsa.server.api.admin;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;
import static io.balsa.server.kernel.codec.ByteStrings.string;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.LeaseCopy;
import io.balsa.kv.store.command.Command.Replay;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.Response;
import io.balsa.server.api.etcd.SessionHeader;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.ReplicatedStore.IdempotencyToken;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.kernel.time.TimeMarker;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.server.port.large.LazyMessage.WireFields;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteRequest.CommandCase;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.GetResult;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.HistoryResult;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.OpenSessionResult;
import io.balsa.wire.v1.Put;
import io.balsa.wire.v1.ReplayRequest;
import io.balsa.wire.v1.ReplayResponse;
import io.balsa.wire.v1.RevisionTimesResponse;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/// Balsa's own key-value service: key history, sessions, migration, and basic put, get and delete.
///
/// @param timeoutNanos how long a client may take nothing of a large response
public record KvService(StoreRequests requests, TimeMarker time, long timeoutNanos) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, KVServiceGrpc.getServiceDescriptor())
                .unaryOfAnySize(
                        KVServiceGrpc.getExecuteMethod(),
                        (request, _) -> execute(request),
                        timeoutNanos)
                .unary(
                        KVServiceGrpc.getRevisionTimesMethod(),
                        _ -> Request.of(call -> call.compute(this::times)))
                .unary(KVServiceGrpc.getReplayMethod(), this::replay);
    }

    private Request<Response<ExecuteResponse>> execute(ExecuteRequest request)
            throws RequestFailure {
        var command = request.getCommandCase();
        try {
            return Response.to(
                    request(request),
                    reply -> KvResponses.of(head(reply), command, reply.result()),
                    reply -> KvResponses.large(head(reply), reply.result()));
        } catch (IllegalArgumentException wrong) {
            throw RequestFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private RevisionTimesResponse times() {
        var all = RevisionTimesResponse.newBuilder();
        for (var mark : time.times().marks()) {
            all.addMarksBuilder()
                    .setRevision(mark.revision())
                    .setAfterUnixMs(mark.afterMillis())
                    .setUntilUnixMs(mark.untilMillis());
        }
        return all.build();
    }

    private Request<ReplayResponse> replay(ReplayRequest request) {
        return requests.command(KvRequests.replay(request))
                .map(reply ->
                        ReplayResponse.newBuilder()
                                .setApplied(((KvResult.TxnResult) reply.result()).succeeded())
                                .setRevision(reply.result().revision())
                                .build());
    }

    private ExecuteResponse.Builder head(StoreResult reply) {
        return ExecuteResponse.newBuilder()
                .setMemberId(requests.store().state().member().value())
                .setTerm(reply.term())
                .setRevision(reply.result().revision());
    }

    private Request<StoreResult> request(ExecuteRequest request) {
        if (request.hasHistory()) {
            rejectIdempotencyKey(request);
            var history = request.getHistory();
            return requests.history(
                    ByteStrings.bytes(history.getKey()),
                    KvRequests.changesMax(history),
                    KvRequests.consistency(request));
        }
        var operation = KvRequests.operation(request);
        if (operation instanceof RangeQuery) {
            rejectIdempotencyKey(request);
            return requests.read(operation, KvRequests.consistency(request));
        }
        return requests.write(operation, KvRequests.idempotencyKey(request));
    }

    private static void rejectIdempotencyKey(ExecuteRequest request) {
        if (request.hasIdempotencyKey()) {
            throw new IllegalArgumentException("a read cannot have an idempotency key");
        }
    }

    /// Converts requests for keys. An invalid one causes an [IllegalArgumentException] with a
    /// message for the client.
    static final class KvRequests {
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

        /// Revisions are unsigned in messages and signed here. One that is too large is in the
        /// future in both cases.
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
                case UNRECOGNIZED ->
                        Consistency.LINEARIZABLE; // From a later version: use the safest.
            };
        }

        static Replay replay(ReplayRequest request) {
            var leases =
                    request.getLeasesList().stream()
                            .map(lease ->
                                    new LeaseCopy(
                                            lease.getId(),
                                            lease.getTtlMs(),
                                            lease.getRemainingMs()));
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

    /// Converts results of the store into messages.
    static final class KvResponses {
        private KvResponses() {}

        /// @param response has the fields that all responses have
        static ExecuteResponse of(
                ExecuteResponse.Builder response, CommandCase command, KvResult result) {
            switch (command) {
                case PUT -> response.setPut(put((PutResult) result));
                case DELETE -> response.setDelete(delete((DeleteResult) result));
                case GET -> response.setGet(get((RangeResult) result));
                case OPEN_SESSION ->
                        response.setOpenSession(OpenSessionResult.getDefaultInstance());
                case HISTORY -> response.setHistory(history((RangeResult) result));
                case COMMAND_NOT_SET -> throw new IllegalArgumentException("rejected earlier");
            }
            return response.build();
        }

        /// The same for many key-values, which only a deletion and a history return.
        static LazyMessage large(ExecuteResponse.Builder response, KvResult result) {
            if (result instanceof DeleteResult(_, var deleted, var previous)) {
                var head = io.balsa.wire.v1.DeleteResult.newBuilder().setDeleted(deleted).build();
                var field = io.balsa.wire.v1.DeleteResult.PREVIOUS_FIELD_NUMBER;
                var delete = LazyMessage.of(head, field, previous, KvResponses::lazy);
                return LazyMessage.of(
                        response.build(), ExecuteResponse.DELETE_FIELD_NUMBER, delete);
            }
            var changes = (RangeResult) result;
            var head = HistoryResult.newBuilder().setMore(changes.more()).build();
            var field = HistoryResult.CHANGES_FIELD_NUMBER;
            var history = LazyMessage.of(head, field, changes.keyValues(), KvResponses::lazy);
            return LazyMessage.of(response.build(), ExecuteResponse.HISTORY_FIELD_NUMBER, history);
        }

        private static LazyMessage lazy(KeyValue keyValue) {
            var field = io.balsa.wire.v1.KeyValue.VALUE_FIELD_NUMBER;
            var value = keyValue.valueSize();
            var size =
                    keyValue(keyValue.withoutValue()).getSerializedSize()
                            + (value == 0 ? 0 : WireFields.size(field, value));
            return new LazyMessage.Leaf(size, () -> keyValue(keyValue));
        }

        private static io.balsa.wire.v1.PutResult put(PutResult result) {
            var builder = io.balsa.wire.v1.PutResult.newBuilder();
            var previous = result.previous();
            if (previous != null) {
                builder.setPrevious(keyValue(previous));
            }
            return builder.build();
        }

        private static io.balsa.wire.v1.DeleteResult delete(DeleteResult result) {
            return io.balsa.wire.v1.DeleteResult.newBuilder()
                    .setDeleted(result.deleted())
                    .addAllPrevious(keyValues(result.previous()))
                    .build();
        }

        private static GetResult get(RangeResult result) {
            var builder = GetResult.newBuilder();
            result.keyValues().stream()
                    .findFirst()
                    .ifPresent(found -> builder.setKv(keyValue(found)));
            return builder.build();
        }

        private static HistoryResult history(RangeResult result) {
            return HistoryResult.newBuilder()
                    .addAllChanges(keyValues(result.keyValues()))
                    .setMore(result.more())
                    .build();
        }

        private static List<io.balsa.wire.v1.KeyValue> keyValues(List<KeyValue> keyValues) {
            return keyValues.stream().map(KvResponses::keyValue).toList();
        }

        private static io.balsa.wire.v1.KeyValue keyValue(KeyValue keyValue) {
            return io.balsa.wire.v1.KeyValue.newBuilder()
                    .setKey(string(keyValue.key()))
                    .setValue(string(keyValue.value()))
                    .setCreateRevision(keyValue.createRevision())
                    .setModRevision(keyValue.modRevision())
                    .setVersion(keyValue.version())
                    .setLease(keyValue.lease())
                    .build();
        }
    }
}
