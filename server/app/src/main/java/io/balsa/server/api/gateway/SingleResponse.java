package io.balsa.server.api.gateway;

import io.balsa.server.net.http.HttpResponse;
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
    private volatile @Nullable A received;

    SingleResponse(ResponseWriter<A> writer, CallerContext caller) {
        this.caller = caller;
        this.writer = writer;
    }

    @Override
    public CompletionStage<HttpResponse> response() {
        return response;
    }

    @Override
    public void onMessage(A message) {
        received = message;
    }

    /// Keeps JSON encoding off the apply thread.
    @Override
    public void onEnd(Status status) {
        var message = received;
        if (!status.isOk() || message == null) {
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
