package io.balsa.server;

import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.Reason;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.StreamObserver;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/// A server with scripted failures that are rare with real members. Without a script, it responds
/// normally.
final class ScriptedMember extends KVGrpc.KVImplBase {

    private static final ResponseHeader HEADER = ResponseHeader.newBuilder().setRevision(7).build();

    private final Queue<Step> script = new ArrayDeque<>();
    private final String endpoint;

    private static final Metadata.Key<IdempotencyKey> ONCE =
            Metadata.Key.of(
                    "balsa-once-bin",
                    ProtoUtils.metadataMarshaller(IdempotencyKey.getDefaultInstance()));

    private static final Context.Key<IdempotencyKey> NUMBER =
            Context.keyWithDefault("once", IdempotencyKey.getDefaultInstance());

    final List<Request> requests = new ArrayList<>();

    /// @param once the idempotency key of a write; the default message if it has none
    record Request(Object message, IdempotencyKey once) {}

    ScriptedMember(VirtualMembers members, String endpoint) {
        this.endpoint = endpoint;
        var process = members.cluster().newClient(endpoint).process();
        var services =
                List.of(
                        ServerInterceptors.intercept(this, new Numbers()),
                        new Sessions().bindService());
        members.cluster().clientNetwork().listen(endpoint, process, services);
    }

    private sealed interface Step {
        record Hang() implements Step {}

        record Respond() implements Step {}

        record Error(Status status, Metadata trailers) implements Step {}
    }

    String endpoint() {
        return endpoint;
    }

    /// Responds to one request.
    ScriptedMember responds() {
        script.add(new Step.Respond());
        return this;
    }

    /// Never responds to one request.
    ScriptedMember hangs() {
        script.add(new Step.Hang());
        return this;
    }

    /// Fails one request, without saying whether it was applied.
    ScriptedMember fails(Status status) {
        script.add(new Step.Error(status, new Metadata()));
        return this;
    }

    /// Fails one request with error details, like a real member.
    ScriptedMember fails(Status status, Reason reason, boolean mayHaveBeenApplied) {
        var detail = ErrorDetail.newBuilder().setReason(reason.name());
        var trailers = new Metadata();
        trailers.put(Reason.TRAILER, detail.setMayHaveHappened(mayHaveBeenApplied).build());
        script.add(new Step.Error(status, trailers));
        return this;
    }

    private final class Sessions extends KVServiceGrpc.KVServiceImplBase {
        @Override
        public void execute(ExecuteRequest request, StreamObserver<ExecuteResponse> client) {
            requests.add(new Request(request, request.getIdempotencyKey()));
            respond(client, ExecuteResponse.newBuilder().setRevision(7).build());
        }
    }

    private static final class Numbers implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            var once = headers.get(ONCE);
            return once == null
                    ? next.startCall(call, headers)
                    : Contexts.interceptCall(
                            Context.current().withValue(NUMBER, once), call, headers, next);
        }
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        requests.add(new Request(request, NUMBER.get()));
        respond(client, PutResponse.newBuilder().setHeader(HEADER).build());
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        requests.add(new Request(request, NUMBER.get()));
        respond(client, RangeResponse.newBuilder().setHeader(HEADER).build());
    }

    private <A> void respond(StreamObserver<A> client, A message) {
        switch (script.poll()) {
            case Step.Hang() -> {}
            case Step.Error(var status, var trailers) ->
                    client.onError(status.asRuntimeException(trailers));
            case null, default -> {
                client.onNext(message);
                client.onCompleted();
            }
        }
    }
}
