package io.balsa.server.kernel.request;

import io.balsa.kv.store.auth.Principal;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// The client on whose behalf a request runs, and whose budgets it is charged to. Thread-safe.
public interface CallerContext {
    /// Whose permissions apply.
    Principal principal();

    /// Whether the client has cancelled the request or disconnected. Its remaining work is then
    /// dropped.
    boolean isCancelled();

    /// The event loop of the client's connection; null for an in-process client.
    @Nullable Executor eventLoop();

    /// The threads of the member, for tasks that block.
    ServiceRuntime runtime();

    /// Runs an expensive task on a worker thread, scheduled fairly among callers. Fails with a
    /// [RequestFailure] if the task was dropped.
    <T> CompletableFuture<T> compute(Callable<T> task);

    /// Like [#compute], for encoding a result. A worker that has just computed the result encodes
    /// it immediately.
    <T> CompletableFuture<T> encode(Callable<T> task);

    /// Like [#compute], for the dry run of a transaction. Every member will repeat that work on its
    /// apply thread, and the caller is charged for that too.
    ///
    /// @param keys the maximum number of keys that the transaction may visit
    <T> CompletableFuture<T> dryRun(long keys, Callable<T> task);

    /// Sets memory aside for the next response, until that has been sent.
    ///
    /// @return null, unless the response should wait: then it completes when there is memory, or
    ///   with false if that takes too long. It fails if the call is cancelled
    default @Nullable CompletableFuture<Boolean> prepayResponse(long bytes) {
        return null;
    }

    /// Blocks a worker or a background task: see [ServiceRuntime#await].
    default <T> T await(CompletableFuture<T> future) {
        return runtime().await(future);
    }
}
