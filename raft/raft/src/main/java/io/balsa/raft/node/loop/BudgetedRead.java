package io.balsa.raft.node.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The future of a read, which returns its place in the budget before its callbacks run. A callback
/// can therefore start the next read, even at the limit.
final class BudgetedRead<T> extends RequestTimeouts.Future<T> {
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

    /// Neither this method nor those below call [#complete].
    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> result, Executor executor) {
        return super.completeAsync(
                () -> {
                    try {
                        return result.get();
                    } finally {
                        release();
                    }
                },
                executor);
    }

    @Override
    public void obtrudeValue(T result) {
        release();
        super.obtrudeValue(result);
    }

    @Override
    public void obtrudeException(Throwable failure) {
        release();
        super.obtrudeException(failure);
    }

    private void release() {
        if (isCounted.compareAndSet(true, false)) {
            budget.remove(1, 0);
        }
    }
}
