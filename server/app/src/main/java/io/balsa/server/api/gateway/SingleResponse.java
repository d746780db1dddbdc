package io.balsa.server.api.gateway;

import io.balsa.server.api.gateway.InProcessCall.Service;
import io.balsa.server.net.http.HttpConnection;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.large.MessageSink;
import io.balsa.server.service.request.CallerContext;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The HTTP response to a unary call.
final class SingleResponse<A> implements InProcessCall.Client<A> {
    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    private final ResponseWriter<A> writer;
    private final CallerContext caller;

    /// Sends the response instead if it arrives in pieces.
    private final ResponseStream<A> pieces;

    private volatile @Nullable A received;

    SingleResponse(ResponseWriter<A> writer, CallerContext caller, HttpConnection connection) {
        this.pieces = new ResponseStream<>(writer, JsonEncoding.SINGLE, caller, connection);
        this.caller = caller;
        this.writer = writer;
        var _ = pieces.response().thenAccept(response::complete);
    }

    @Override
    public CompletionStage<HttpResponse> response() {
        return response;
    }

    @Override
    public void onStart(Service service) {
        pieces.onStart(service);
    }

    /// The response still waits for the service, which holds the request's memory until then.
    @Override
    public void onLost() {
        pieces.onBodyLost();
    }

    @Override
    public MessageSink sink() {
        return pieces;
    }

    @Override
    public void onMessage(A message) {
        received = message;
    }

    /// Keeps JSON encoding off the apply thread.
    @Override
    public void onEnd(Status status) {
        var message = received;
        if (pieces.hasPieces()) {
            pieces.onEnd(status);
        } else if (!status.isOk() || message == null) {
            response.complete(GatewayErrors.response(status));
        } else {
            var _ =
                    writer.json(message, caller)
                            .whenComplete((json, failure) -> {
                                if (failure == null) {
                                    response.complete(HttpResponse.json(200, json));
                                } else {
                                    response.completeExceptionally(failure);
                                }
                            });
        }
    }
}
