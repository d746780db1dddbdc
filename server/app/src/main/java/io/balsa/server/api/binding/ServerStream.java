package io.balsa.server.api.binding;

import io.balsa.server.net.grpc.GrpcCalls;
import io.balsa.server.service.pipeline.Call;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// The response stream of a gRPC call. Any thread may use it, but only one at a time may send.
/// Messages sent after the client has disconnected are dropped.
public final class ServerStream<A> {
    private final Call call;
    private final ServerCall<?, A> grpc;
    private final ServerCallStreamObserver<A> client;
    private final Function<Throwable, StatusException> errors;
    private volatile Runnable onReady = () -> {};

    /// Must be called from gRPC's `startCall`.
    ServerStream(
            Call call,
            ServerCall<?, A> grpc,
            StreamObserver<A> observer,
            Function<Throwable, StatusException> errors) {
        this.call = call;
        this.grpc = grpc;
        this.client = (ServerCallStreamObserver<A>) observer;
        this.errors = errors;
        client.setOnCancelHandler(call::cancel);
        client.setOnReadyHandler(() -> onReady.run());
    }

    /// Whether flow control allows another response.
    public boolean isReady() {
        return client.isReady();
    }

    /// Runs `listener` whenever [#isReady] becomes true.
    public void onReady(Runnable listener) {
        onReady = listener;
    }

    public ServiceRuntime runtime() {
        return call.runtime();
    }

    public boolean isCancelled() {
        return call.isCancelled();
    }

    /// Runs `listener` when the client cancels, or immediately if it already has.
    public void onCancel(Runnable listener) {
        call.onCancel(listener);
    }

    public void send(A response) {
        client.onNext(response);
    }

    public void complete() {
        client.onCompleted();
    }

    public void fail(Throwable failure) {
        client.onError(errors.apply(failure));
    }

    void respond(A response) {
        send(response);
        complete();
    }

    /// @param timeoutNanos how long the client may take nothing of a large response
    void respond(Response<A> response, long timeoutNanos) {
        switch (response) {
            case Response.Whole<A>(var message) -> respond(message);
            case Response.Large<A> large ->
                    call.executor().execute(() -> stream(large, timeoutNanos));
        }
    }

    private void stream(Response.Large<A> response, long timeoutNanos) {
        var result = response.result();
        var _ =
                CompletableFuture.completedFuture(new Metadata())
                        .thenAccept(grpc::sendHeaders)
                        .thenCompose(_ -> sendPieces(response, timeoutNanos))
                        .whenComplete((_, _) -> result.release())
                        .whenCompleteAsync(
                                (_, failure) -> {
                                    if (failure == null) {
                                        complete();
                                    } else {
                                        fail(
                                                result.isWrite()
                                                        ? RequestFailure.afterWrite(failure)
                                                        : failure);
                                    }
                                },
                                call.executor());
    }

    private CompletableFuture<?> sendPieces(Response.Large<A> response, long timeoutNanos) {
        var sink = GrpcCalls.sink(grpc, call.memory());
        try {
            var release = sink.reserve(response.heapBytes());
            var message = Stream.generate(response.message()).limit(1).iterator();
            return new LargeMessageSender(call, sink, message, timeoutNanos)
                    .start()
                    .whenComplete((_, _) -> release.run());
        } catch (StatusException full) {
            return CompletableFuture.failedFuture(full);
        }
    }

    /// Keeps the cost of building the error off the apply thread.
    void failLater(Throwable failure) {
        call.executor().execute(() -> fail(failure));
    }
}
