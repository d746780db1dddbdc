package io.balsa.simulator.workload.keys;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.Reason;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Sends a request in etcd's notation through any of the APIs that can express it, without retries.
record KvClient(WorkloadContext context, SimulatedApiClient process) {

    /// How a call has ended.
    sealed interface Outcome {}

    /// @param response without headers
    record Success(ResponseOp response, long revision) implements Outcome {}

    /// @param detail null if the error is not a member's
    record Failure(@Nullable ErrorDetail detail) implements Outcome {}

    void send(String address, RequestOp request, Consumer<Outcome> outcome) {
        var call = new Call(this, address, outcome);
        if (V1Messages.canExpress(request) && context.oneIn(3)) {
            call.send(
                    KVServiceGrpc.getExecuteMethod(),
                    V1Messages.request(request),
                    all ->
                            new Success(
                                    V1Messages.response(all.getFirst()),
                                    all.getFirst().getRevision()));
        } else if (!request.getRequestRange().getRangeEnd().isEmpty() && context.oneIn(2)) {
            call.send(KVGrpc.getRangeStreamMethod(), request.getRequestRange(), this::merge);
        } else {
            sendUnary(call, request);
        }
    }

    private static void sendUnary(Call call, RequestOp request) {
        var response = ResponseOp.newBuilder();
        switch (request.getRequestCase()) {
            case REQUEST_RANGE ->
                    call.unary(
                            KVGrpc.getRangeMethod(),
                            request.getRequestRange(),
                            response::setResponseRange);
            case REQUEST_PUT ->
                    call.unary(
                            KVGrpc.getPutMethod(),
                            request.getRequestPut(),
                            response::setResponsePut);
            case REQUEST_DELETE_RANGE ->
                    call.unary(
                            KVGrpc.getDeleteRangeMethod(),
                            request.getRequestDeleteRange(),
                            response::setResponseDeleteRange);
            case REQUEST_TXN ->
                    call.unary(
                            KVGrpc.getTxnMethod(),
                            request.getRequestTxn(),
                            response::setResponseTxn);
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("an empty request");
        }
    }

    private Success merge(List<RangeStreamResponse> chunks) {
        if (chunks.size() > 1) {
            context.world().count("keys: a range is streamed in several chunks");
        }
        var range = RangeResponse.newBuilder();
        chunks.forEach(chunk -> range.mergeFrom(chunk.getRangeResponse()));
        return success(ResponseOp.newBuilder().setResponseRange(range));
    }

    private static Success success(ResponseOp.Builder response) {
        var header =
                switch (response.getResponseCase()) {
                    case RESPONSE_RANGE -> response.getResponseRange().getHeader();
                    case RESPONSE_PUT -> response.getResponsePut().getHeader();
                    case RESPONSE_DELETE_RANGE -> response.getResponseDeleteRange().getHeader();
                    default -> response.getResponseTxn().getHeader();
                };
        clearHeaders(response);
        return new Success(response.build(), header.getRevision());
    }

    private static void clearHeaders(ResponseOp.Builder response) {
        switch (response.getResponseCase()) {
            case RESPONSE_RANGE -> response.getResponseRangeBuilder().clearHeader();
            case RESPONSE_PUT -> response.getResponsePutBuilder().clearHeader();
            case RESPONSE_DELETE_RANGE -> response.getResponseDeleteRangeBuilder().clearHeader();
            default ->
                    response.getResponseTxnBuilder()
                            .clearHeader()
                            .getResponsesBuilderList()
                            .forEach(KvClient::clearHeaders);
        }
    }

    private record Call(KvClient client, String address, Consumer<Outcome> outcome) {
        <Q, A> void unary(
                MethodDescriptor<Q, A> method, Q request, Function<A, ResponseOp.Builder> wrap) {
            send(method, request, responses -> success(wrap.apply(responses.getFirst())));
        }

        <Q, A> void send(
                MethodDescriptor<Q, A> method, Q request, Function<List<A>, Success> convert) {
            var deadline = client.process.deadlineAfter(UnaryCall.TIMEOUT_NANOS);
            var call =
                    client.process
                            .channel(address)
                            .newCall(method, CallOptions.DEFAULT.withDeadline(deadline));
            var responses = new ArrayList<A>();
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(A response) {
                            responses.add(response);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            outcome.accept(
                                    status.isOk()
                                            ? convert.apply(responses)
                                            : new Failure(trailers.get(Reason.TRAILER)));
                        }
                    },
                    client.context.asRoot());
            call.request(Integer.MAX_VALUE);
            call.sendMessage(request);
            call.halfClose();
        }
    }
}
