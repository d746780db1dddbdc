package io.balsa.server.api.etcd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.Response;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.api.etcd.EtcdResponses.KeyValueEncoding;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.port.large.LazyMessage;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.CompactionResponse;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.StatusException;

/// etcd's key-value service. Clients can make their writes idempotent: see [SessionHeader].
///
/// @param timeoutNanos how long a client may take nothing of a large response
public record EtcdKv(StoreRequests requests, ResponseHeaders headers, long timeoutNanos) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, KVGrpc.getServiceDescriptor(), EtcdErrors::of)
                .unaryOfAnySize(
                        KVGrpc.getRangeMethod(), (request, _) -> range(request), timeoutNanos)
                .serverStreaming(KVGrpc.getRangeStreamMethod(), this::rangeStream)
                .unaryWithHeaders(KVGrpc.getPutMethod(), this::put)
                .unaryOfAnySize(KVGrpc.getDeleteRangeMethod(), this::deleteRange, timeoutNanos)
                .unaryOfAnySize(KVGrpc.getTxnMethod(), this::txn, timeoutNanos)
                .unary(KVGrpc.getCompactMethod(), this::compact);
    }

    private Request<Response<RangeResponse>> range(RangeRequest request) throws StatusException {
        return Response.to(
                requests.read(EtcdRequests.range(request), EtcdRequests.consistency(request)),
                reply -> EtcdResponses.range(headers.of(reply), (RangeResult) reply.result()),
                reply -> LargeResponses.range(headers.of(reply), (RangeResult) reply.result()));
    }

    private Request<RangeStream> rangeStream(
            RangeRequest request, ServerStream<RangeStreamResponse> client) throws StatusException {
        var query = EtcdRequests.stream(request);
        var consistency = EtcdRequests.consistency(request);
        return requests.read(query, consistency)
                .withCost(WorkClass.WAITING, 1)
                .withAction(call -> {
                    var stream = new RangeStream(requests, call, headers, query, client);
                    stream.start(consistency);
                    return completedFuture(stream);
                });
    }

    private Request<PutResponse> put(PutRequest request, Metadata metadata) throws StatusException {
        return requests.write(EtcdRequests.put(request), SessionHeader.number(metadata))
                .map(reply -> EtcdResponses.put(headers.of(reply), (PutResult) reply.result()));
    }

    private Request<Response<DeleteRangeResponse>> deleteRange(
            DeleteRangeRequest request, Metadata metadata) throws StatusException {
        return Response.to(
                requests.write(EtcdRequests.delete(request), SessionHeader.number(metadata)),
                reply -> EtcdResponses.delete(headers.of(reply), (DeleteResult) reply.result()),
                reply -> LargeResponses.delete(headers.of(reply), (DeleteResult) reply.result()));
    }

    /// A transaction that can never write is a read.
    private Request<Response<TxnResponse>> txn(TxnRequest request, Metadata metadata)
            throws StatusException {
        var txn = EtcdRequests.txn(request);
        var executed =
                txn.isReadOnly()
                        ? requests.read(txn, EtcdRequests.consistency(request))
                        : requests.write(txn, SessionHeader.number(metadata));
        return Response.to(
                executed,
                reply -> EtcdResponses.txn(headers.of(reply), (TxnResult) reply.result()),
                reply -> LargeResponses.txn(headers.of(reply), (TxnResult) reply.result()));
    }

    private Request<CompactionResponse> compact(CompactionRequest request) {
        return requests.compact(request.getRevision(), request.getPhysical())
                .map(reply -> CompactionResponse.newBuilder().setHeader(headers.of(reply)).build());
    }

    /// The same responses as [EtcdResponses], for results whose values are still on the disk.
    static final class LargeResponses {

        private LargeResponses() {}

        static LazyMessage range(ResponseHeader header, RangeResult result) {
            var head =
                    RangeResponse.newBuilder()
                            .setHeader(header)
                            .setMore(result.more())
                            .setCount(result.count());
            return LazyMessage.of(
                    head.build(),
                    RangeResponse.KVS_FIELD_NUMBER,
                    result.keyValues(),
                    LargeResponses::keyValue);
        }

        static LazyMessage delete(ResponseHeader header, DeleteResult result) {
            var head =
                    DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deleted());
            return LazyMessage.of(
                    head.build(),
                    DeleteRangeResponse.PREV_KVS_FIELD_NUMBER,
                    result.previous(),
                    LargeResponses::keyValue);
        }

        static LazyMessage txn(ResponseHeader header, TxnResult result) {
            var head = TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
            var operations = result.results().stream().map(LargeResponses::operation).toList();
            return LazyMessage.of(
                    head.build(), TxnResponse.RESPONSES_FIELD_NUMBER, operations, same -> same);
        }

        private static LazyMessage put(ResponseHeader header, PutResult result) {
            var head = PutResponse.newBuilder().setHeader(header).build();
            var previous = result.previous();
            return previous == null
                    ? LazyMessage.of(head)
                    : LazyMessage.of(head, PutResponse.PREV_KV_FIELD_NUMBER, keyValue(previous));
        }

        private static LazyMessage operation(KvResult result) {
            var revision = ResponseHeader.newBuilder().setRevision(result.revision()).build();
            return switch (result) {
                case PutResult put ->
                        operation(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, put(revision, put));
                case DeleteResult delete ->
                        operation(
                                ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER,
                                delete(revision, delete));
                case RangeResult range ->
                        operation(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, range(revision, range));
                case TxnResult txn ->
                        operation(
                                ResponseOp.RESPONSE_TXN_FIELD_NUMBER,
                                txn(ResponseHeader.getDefaultInstance(), txn));
                default ->
                        throw new IllegalStateException(
                                "not a result of a transaction operation: " + result);
            };
        }

        private static LazyMessage operation(int field, LazyMessage response) {
            return LazyMessage.of(ResponseOp.getDefaultInstance(), field, response);
        }

        private static LazyMessage keyValue(KeyValue keyValue) {
            return new LazyMessage.Leaf(
                    KeyValueEncoding.size(keyValue),
                    () -> EtcdMessages.keyValue(keyValue),
                    target -> KeyValueEncoding.put(target, keyValue));
        }
    }
}
