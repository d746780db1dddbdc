package io.balsa.client.recipes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/// A lock for the threads of all processes. They get it in the order in which they ask.
///
///     try (var held = client.recipes().lock("backup").acquire()) {
///         backUp(held.fencingToken());
///     }
public final class DistributedLock {
    private final Recipes recipes;
    private final LocksOfThreads.Name name;
    private final List<Queue> queues;

    DistributedLock(Recipes recipes, LocksOfThreads.Name name, List<Queue> queues) {
        this.recipes = recipes;
        this.name = name;
        this.queues = queues;
    }

    /// Waits for the lock, for as long as it takes. A thread that has it gets it again at once, and
    /// must close it as often.
    ///
    /// @throws io.balsa.client.CallFailure if no member answers, or the thread was interrupted
    public HeldLock acquire() {
        var mine = recipes.locksOfThreads().again(name);
        return mine == null
                ? recipes.locksOfThreads().add(name, recipes.acquire(queues, "").await())
                : mine;
    }

    /// The same, but waits only so long while others have the lock; not at all if `patience` is 0.
    ///
    /// @return empty if others still have it
    public Optional<HeldLock> tryAcquire(Duration patience) {
        var mine = recipes.locksOfThreads().again(name);
        return mine == null
                ? recipes.acquire(queues, "")
                        .await(patience)
                        .map(held -> recipes.locksOfThreads().add(name, held))
                : Optional.of(mine);
    }

    /// The same lock for programs that know Java's own. Releasing it throws an
    /// [IllegalStateException] if it was lost before, because others may have had it meanwhile.
    public Lock asJavaLock() {
        return new JavaLock(this);
    }

    /// The same without a thread that waits. Whoever calls this again waits for himself. Cancelling
    /// the future gives up.
    public CompletableFuture<HeldLock> acquireAsync() {
        return recipes.acquire(queues, "").result();
    }

    /// The same, but waits only so long while others have the lock.
    ///
    /// @return completes with nothing if others still have it
    public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(Duration patience) {
        return recipes.acquire(queues, "").awaitAsync(patience);
    }
}
