package io.balsa.client;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A state that reports its changes. One rule holds for all listeners of the client:
///
/// - A listener is called with the present state first, and then after every change. Its calls are
///   asynchronous, in order, and never concurrent.
/// - It may block. That delays no other listener, and nothing in the client. It then skips to the
///   latest state.
/// - If it throws, the failure is logged, and it is called again after the next change.
///
/// @param <T> the state
public interface Listenable<T> {
    /// Adds a listener that runs on the client's worker threads.
    default Subscription onChange(Consumer<? super T> listener) {
        return onChange(listener, Runnable::run);
    }

    /// Adds a listener that runs on an executor, and is as prompt as that executor.
    Subscription onChange(Consumer<? super T> listener, Executor executor);
}
