package io.balsa.client.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A fair (FIFO) counting semaphore shared between processes, for example to limit concurrent calls
/// to a service. Thread-safe.
public final class DistributedSemaphore {
    private final Recipes recipes;
    private final Acquisition.Request request;

    /// Publishes the number of permits, so that the web console can show which clients hold one.
    DistributedSemaphore(Recipes recipes, Queue queue) {
        this.recipes = recipes;
        var value = ("permits=" + queue.permits() + " " + recipes.holder()).strip();
        this.request = new Acquisition.Request(List.of(queue), value);
    }

    /// Acquires a permit, waiting indefinitely.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock acquire() {
        return Acquisition.await(recipes, request);
    }

    /// Like [#acquire], but with a timeout: see [DistributedLock#tryAcquire].
    public Optional<HeldLock> tryAcquire(Duration timeout) {
        return Acquisition.await(recipes, request, timeout);
    }

    /// The non-blocking form of [#acquire]. Cancel the future to stop waiting.
    public CompletableFuture<HeldLock> acquireAsync() {
        return Acquisition.begin(recipes, request);
    }
}
