package io.balsa.server.service.request;

/// Decides whose budgets a call or HTTP request uses. It grants no permission.
@FunctionalInterface
public interface CallClassifier {
    /// Called once, on an event loop, when the headers have arrived. It must be cheap.
    ///
    /// @param endpoint the full name of a gRPC method, or an HTTP method and the actual path, such
    ///   as `GET /kv/a`
    Classification classify(String endpoint, Credentials credentials);

    /// Whose budgets a request uses, and which.
    ///
    /// @param owner equal owners are one principal
    /// @param isTrusted false for an unauthenticated client while authentication is enabled. All of
    ///   those together get a quarter of each budget
    record Classification(Object owner, boolean isTrusted, Reserve reserve) {}

    /// The kinds of work that have budgets of their own.
    enum Reserve {
        /// Ordinary work.
        NONE,
        /// Lease keep-alives.
        RENEWAL
    }
}
