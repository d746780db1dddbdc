package io.balsa.server.net.http;

import java.util.concurrent.CompletionStage;

/// Answers HTTP requests.
@FunctionalInterface
public interface HttpHandler {
    /// Starts to answer `request`. Called on an event loop, so it must not block. Any thread may
    /// complete the stage. If it fails, or if this throws, the answer is 500, and the failure is
    /// logged. So return a response for expected failures.
    CompletionStage<HttpResponse> handle(HttpRequest request);

    /// The port refuses something that is not a valid request, with `refusal`. Returns the actual
    /// answer, which may contain more. Called on an event loop, so it must not block.
    default HttpResponse refused(HttpResponse refusal) {
        return refusal;
    }
}
