package io.balsa.server.api.binding;

import io.balsa.server.service.pipeline.Call;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.function.Function;

/// Where the responses of a gRPC call go. Any thread may use it, but only one at a time may send.
/// What is sent after the client has left is dropped.
public final class ServerStream<A> {
    private final Call call;
    private final ServerCallStreamObserver<A> client;
    private final Function<Throwable, StatusException> errors;
    private volatile Runnable onReady = () -> {};

    /// Must be called where gRPC calls the service.
    ServerStream(
            Call call, StreamObserver<A> observer, Function<Throwable, StatusException> errors) {
        this.call = call;
        this.client = (ServerCallStreamObserver<A>) observer;
        this.errors = errors;
        client.setOnCancelHandler(call::cancel);
        client.setOnReadyHandler(() -> onReady.run());
    }

    /// Has the client read enough for another response to be sent?
    public boolean isReady() {
        return client.isReady();
    }

    /// Runs `listener` whenever [#isReady] becomes true.
    public void onReady(Runnable listener) {
        onReady = listener;
    }

    public boolean isCancelled() {
        return call.isCancelled();
    }

    /// Runs `listener` when the client leaves, or now if it has.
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

    /// The apply thread does not create errors.
    void failLater(Throwable failure) {
        call.executor().execute(() -> fail(failure));
    }
}
