package io.balsa.server.service.request;

import io.balsa.kv.store.auth.Principal;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// On whose behalf the [ReplicatedStore] does something, and at whose expense. Thread-safe.
public interface Caller {
    /// Whose permissions apply.
    Principal principal();

    /// Has the client cancelled the request, or disconnected? Its remaining work is dropped then.
    boolean isCancelled();

    /// The event loop of the client's connection; null for a client in this process.
    @Nullable Executor eventLoop();

    /// Runs an expensive task on a worker thread, in the caller's turn. Fails with a
    /// [RequestFailure] if the task was dropped.
    <T> CompletableFuture<T> compute(Callable<T> task);

    /// The same for encoding a result. A worker that has just computed it does that at once.
    <T> CompletableFuture<T> encode(Callable<T> task);

    /// The same for the check of a transaction, which every member will repeat on its apply thread.
    /// The caller pays for that, too.
    ///
    /// @param keys the most that the transaction may look at
    <T> CompletableFuture<T> rehearse(long keys, Callable<T> task);
}
