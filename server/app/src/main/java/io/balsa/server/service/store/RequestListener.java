package io.balsa.server.service.store;

/// Is told the result of each request for keys.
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
    /// @param isAnswered false if it failed or was refused
    void onEnd(Access access, boolean isAnswered);
}
