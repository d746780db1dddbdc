package io.balsa.client.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A fair (FIFO) counting semaphore shared between processes, for example to limit concurrent calls
/// to a service. Thread-safe.
public final class DistributedSemaphore {
    private final Recipes recipes;
    private final List<Queue> queues;

    /// Publishes the number of permits, so that the web console can show which clients hold one.
    private final String value;

    DistributedSemaphore(Recipes recipes, Queue queue) {
        this.recipes = recipes;
        this.queues = List.of(queue);
        this.value = "permits=" + queue.permits();
    }

    /// Acquires a permit, waiting indefinitely.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock acquire() {
        return recipes.acquire(queues, value).await();
    }

    /// Like [#acquire], but waits at most `timeout` for a free permit; not at all if it is zero.
    public Optional<HeldLock> tryAcquire(Duration timeout) {
        return recipes.acquire(queues, value).await(timeout);
    }

    /// The non-blocking form of [#acquire]. Cancel the future to stop waiting.
    public CompletableFuture<HeldLock> acquireAsync() {
        return recipes.acquire(queues, value).result();
    }
}
