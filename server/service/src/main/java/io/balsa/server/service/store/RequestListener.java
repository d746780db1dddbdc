package io.balsa.server.service.store;

/// Receives the outcome of each key-value request.
@FunctionalInterface
public interface RequestListener {
    /// The kinds of requests.
    enum Access {
        READ,
        /// A put or a transaction.
        WRITE,
        DELETE
    }

    /// Must be fast.
    ///
    /// @param succeeded false if the request failed or was rejected
    void onEnd(Access access, boolean succeeded);
}
