package io.balsa.server.api.binding;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.large.MessageSink;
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
    /// Clients cannot refill much of the store in this time.
    private static final long CHARGE_INTERVAL_NANOS = 100_000_000;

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
            var sending = new LargeMessageSender(call, sink, message, timeoutNanos).start();
            var refusal = new CompletableFuture<Throwable>();
            chargeFreedKeys(response, sink, 0, sending, refusal);
            return sending.whenComplete((_, _) -> release.run())
                    .exceptionallyCompose(other -> failedFuture(refusal.getNow(other)));
        } catch (StatusException full) {
            return failedFuture(full);
        }
    }

    /// Keys that are deleted and compacted no longer count against the quota. So the client pays
    /// for them from then on, or loses its response.
    private void chargeFreedKeys(
            Response.Large<A> response,
            MessageSink sink,
            long charged,
            CompletableFuture<?> sending,
            CompletableFuture<Throwable> refusal) {
        var pin = response.result().pin();
        if (pin == null || sending.isDone()) {
            return;
        }
        var freed = Math.min(response.keyBytes(), pin.freedIndexBytes());
        try {
            if (freed > charged) {
                var release = sink.reserve(freed - charged);
                var _ = sending.whenComplete((_, _) -> release.run());
            }
            Runnable next = () -> chargeFreedKeys(response, sink, freed, sending, refusal);
            call.runtime().scheduler().schedule(next, CHARGE_INTERVAL_NANOS);
        } catch (StatusException full) {
            refusal.complete(full);
            call.cancel();
        }
    }

    /// Keeps the cost of building the error off the apply thread.
    void failLater(Throwable failure) {
        call.executor().execute(() -> fail(failure));
    }
}
