package io.balsa.client;

/// A listener's registration with a [Listenable].
public interface Subscription extends AutoCloseable {
    /// Removes the listener. Does not wait for a call that has already begun.
    @Override
    void close();
}
