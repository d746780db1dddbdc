package io.balsa.raft.node.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// The future of a read, which returns its place in the budget before its callbacks run. A callback
/// can therefore start the next read, even at the limit.
final class BudgetedRead<T> extends CompletableFuture<T> {
    private final QueueBudget budget;
    private final AtomicBoolean isCounted = new AtomicBoolean(true);

    /// @param budget already counts this read
    BudgetedRead(QueueBudget budget) {
        this.budget = budget;
    }

    @Override
    public boolean complete(T result) {
        release();
        return super.complete(result);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        release();
        return super.completeExceptionally(failure);
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        release();
        return super.cancel(mayInterrupt);
    }

    private void release() {
        if (isCounted.compareAndSet(true, false)) {
            budget.remove(1, 0);
        }
    }
}
