package io.balsa.server.net.limit;

import io.balsa.server.net.limit.MemoryBudget.Grant;

/// The memory of one message. Thread-safe.
public final class Reservation {
    private final MemoryBudget budget;
    private long bytes;
    private boolean isDone;
    private boolean mustArriveInOneRead;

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
        var grant = budget.take(more, bytes + more <= MemoryBudget.SMALL_BYTES_MAX);
        if (grant == Grant.REJECTED) {
            return false;
        }
        bytes += more;
        mustArriveInOneRead |= grant == Grant.NEARLY_FULL;
        return true;
    }

    /// Like [#add], for bytes that may be held for long.
    public synchronized boolean addWaiting(long more) {
        if (!add(more)) {
            return false;
        }
        if (!mustArriveInOneRead) {
            return true;
        }
        mustArriveInOneRead = false;
        shrink(more);
        return false;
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

    /// Whether it uses memory reserved for messages that arrive in one read.
    public synchronized boolean mustArriveInOneRead() {
        return mustArriveInOneRead;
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
        mustArriveInOneRead = false;
    }

    /// Releases everything permanently. Later reservations have no effect.
    public synchronized void end() {
        release();
        isDone = true;
    }
}
