package io.balsa.client.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/// A fair (FIFO), reentrant lock for the threads of all processes. Thread-safe.
///
///     try (var held = client.recipes().lock("backup").acquire()) {
///         backUp(held.fencingToken());
///     }
public final class DistributedLock {
    private final Recipes recipes;
    private final ThreadLocks.Name name;
    private final List<Queue> queues;

    DistributedLock(Recipes recipes, ThreadLocks.Name name, List<Queue> queues) {
        this.recipes = recipes;
        this.name = name;
        this.queues = queues;
    }

    /// Acquires the lock, waiting indefinitely. A thread that holds it acquires it again
    /// immediately, and must close it as many times.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock acquire() {
        var reentered = recipes.threadLocks().again(name);
        return reentered == null
                ? recipes.threadLocks().add(name, recipes.acquire(queues, "").await())
                : reentered;
    }

    /// Like [#acquire], but waits at most `timeout` for other holders; not at all if it is zero.
    ///
    /// @return empty on timeout
    public Optional<HeldLock> tryAcquire(Duration timeout) {
        var reentered = recipes.threadLocks().again(name);
        return reentered == null
                ? recipes.acquire(queues, "")
                        .await(timeout)
                        .map(held -> recipes.threadLocks().add(name, held))
                : Optional.of(reentered);
    }

    /// This lock as a [Lock]. Unlocking throws an [IllegalStateException] if the lock was lost,
    /// because others may have held it meanwhile.
    public Lock asJavaLock() {
        return new JavaLock(this);
    }

    /// The non-blocking form of [#acquire]. Not reentrant: a second call waits for the first
    /// holder. Cancel the future to stop waiting.
    public CompletableFuture<HeldLock> acquireAsync() {
        return recipes.acquire(queues, "").result();
    }

    /// Like [#acquireAsync], but waits at most `timeout` for other holders.
    ///
    /// @return completes with an empty result on timeout
    public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(Duration timeout) {
        return recipes.acquire(queues, "").awaitAsync(timeout);
    }
}
