package io.balsa.server.service.request;

import io.balsa.server.service.memory.Classification;

/// Decides whose budgets a call or HTTP request uses. It grants no permission.
@FunctionalInterface
public interface CallClassifier {
    /// Called once, on an event loop, when the headers have arrived. It must be cheap.
    ///
    /// @param endpoint the full name of a gRPC method, or an HTTP method and the actual path, such
    ///   as `GET /kv/a`
    Classification classify(String endpoint, Credentials credentials);
}
