package io.balsa.server.kernel.runtime.memory;

import java.util.concurrent.Executor;

/// The memory of one message. Thread-safe.
public final class Reservation {
    private final MemoryBudget budget;
    private long bytes;
    private boolean isDone;
    private boolean isWaiting;

    Reservation(MemoryBudget budget) {
        this.budget = budget;
    }

    /// Reserves more bytes, or changes nothing if the budget is exhausted.
    ///
    /// @return whether it succeeded; always true after [#end], without reserving anything
    public synchronized boolean add(long more) {
        if (isDone) {
            return true;
        }
        var isTaken = budget.take(more, bytes + more <= MemoryBudget.SMALL_BYTES_MAX);
        bytes += isTaken ? more : 0;
        return isTaken;
    }

    /// Reserves more bytes as soon as the budget allows it, and then runs `next`, unless [#end] has
    /// come first. Only one wait at a time is allowed.
    ///
    /// @param executor runs `next`, never on the calling thread
    /// @return false if the bytes would not even fit if nobody held anything
    public synchronized boolean addLater(long more, Executor executor, Runnable next) {
        Runnable adoption =
                () -> {
                    if (adopt(more)) {
                        next.run();
                    }
                };
        var wait = new Pool.Wait(budget, more, () -> executor.execute(adoption));
        isWaiting = !isDone && budget.pool.await(this, wait);
        return isWaiting;
    }

    private synchronized boolean adopt(long more) {
        isWaiting = false;
        if (isDone) {
            budget.pool.release(budget, more);
        } else {
            bytes += more;
        }
        return !isDone;
    }

    /// Sets the total reservation, or changes nothing if the budget is exhausted.
    public synchronized boolean resize(long wanted) {
        if (wanted > bytes) {
            return add(wanted - bytes);
        }
        shrink(bytes - wanted);
        return true;
    }

    public synchronized long bytes() {
        return bytes;
    }

    /// Releases some bytes.
    public synchronized void shrink(long fewer) {
        if (!isDone && fewer > 0) {
            budget.release(fewer);
            bytes -= fewer;
        }
    }

    /// Releases everything. May be called again.
    public synchronized void release() {
        shrink(bytes);
    }

    /// Releases everything permanently. Later reservations have no effect.
    public synchronized void end() {
        if (isWaiting) {
            budget.pool.cancelWait(this);
        }
        release();
        isDone = true;
    }
}
