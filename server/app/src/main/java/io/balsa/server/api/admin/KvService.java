package io.balsa.server.api.admin;

import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.Response;
import io.balsa.server.service.codec.ByteStrings;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.store.StoreResult;
import io.balsa.server.service.time.TimeMarker;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.ReplayRequest;
import io.balsa.wire.v1.ReplayResponse;
import io.balsa.wire.v1.RevisionTimesResponse;
import io.grpc.BindableService;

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
}
