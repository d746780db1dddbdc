package io.balsa.server.api.binding;

import io.balsa.server.service.pipeline.Call;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.function.Function;

/// The response stream of a gRPC call. Any thread may use it, but only one at a time may send.
/// Messages sent after the client has disconnected are dropped.
public final class ServerStream<A> {
    private final Call call;
    private final ServerCallStreamObserver<A> client;
    private final Function<Throwable, StatusException> errors;
    private volatile Runnable onReady = () -> {};

    /// Must be called from gRPC's `startCall`.
    ServerStream(
            Call call, StreamObserver<A> observer, Function<Throwable, StatusException> errors) {
        this.call = call;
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

    /// Keeps the cost of building the error off the apply thread.
    void failLater(Throwable failure) {
        call.executor().execute(() -> fail(failure));
    }
}
