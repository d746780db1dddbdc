package io.balsa.server.port.http;

import java.util.concurrent.CompletionStage;

/// Handles HTTP requests.
@FunctionalInterface
public interface HttpHandler {
    /// Starts handling `request`. Called on an event loop, so it must not block. Any thread may
    /// complete the stage. If the stage fails or this method throws, the failure is logged and the
    /// response is 500, so return a response for expected failures.
    CompletionStage<HttpResponse> handle(HttpRequest request);

    /// If false, HTTP/2 connections are closed, so that gRPC clients turn to other members.
    default boolean acceptsHttp2() {
        return true;
    }

    /// Called when the port rejects an invalid request with `rejection`. Returns the response to
    /// send, which may add to it. Called on an event loop, so it must not block.
    default HttpResponse rejected(HttpResponse rejection) {
        return rejection;
    }
}
