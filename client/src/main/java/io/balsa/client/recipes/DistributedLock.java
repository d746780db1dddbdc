package io.balsa.client.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/// A fair (FIFO) lock for all processes. Thread-safe.
///
///     try (var held = client.recipes().lock("backup").acquire()) {
///         backUp(held.fencingToken());
///     }
///
/// It is not reentrant: each acquisition waits for all earlier ones, including those of the same
/// thread, which may belong to another task. Pass the [HeldLock] on, or use [#asJavaLock].
public final class DistributedLock {
    private final Recipes recipes;
    private final Acquisition.Request request;

    DistributedLock(Recipes recipes, List<Queue> queues) {
        this.recipes = recipes;
        this.request = new Acquisition.Request(queues, recipes.holder());
    }

    /// Acquires the lock, waiting indefinitely.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock acquire() {
        return Acquisition.await(recipes, request);
    }

    /// Like [#acquire], but returns within `timeout`, even if no member responds.
    ///
    /// @param timeout zero for one attempt, which waits for the cluster but not for other holders
    /// @return empty on timeout
    public Optional<HeldLock> tryAcquire(Duration timeout) {
        return Acquisition.await(recipes, request, timeout);
    }

    /// The non-blocking form of [#acquire]. Cancel the future to stop waiting.
    public CompletableFuture<HeldLock> acquireAsync() {
        return Acquisition.begin(recipes, request);
    }

    /// The non-blocking form of [#tryAcquire]. Cancel the future to stop waiting.
    public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(Duration timeout) {
        return Acquisition.begin(recipes, request, timeout);
    }

    /// This lock as a [Lock], which belongs to a thread and is reentrant. The holder of a write
    /// lock can also take the read lock of that name, but a reader cannot upgrade.
    ///
    /// Once the lock is lost, locking it again and unlocking it throw an [IllegalStateException],
    /// because others may have held it meanwhile.
    public Lock asJavaLock() {
        return new JavaLock(this, request.queues(), recipes.threadHolds());
    }
}
