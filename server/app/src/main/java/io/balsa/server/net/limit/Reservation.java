package io.balsa.server.net.limit;

import io.balsa.server.net.limit.MemoryBudget.Grant;

/// The memory of one message. Thread-safe.
public final class Reservation {
    private final MemoryBudget budget;
    private long bytes;
    private boolean isOver;
    private boolean mustArriveAtOnce;

    Reservation(MemoryBudget budget) {
        this.budget = budget;
    }

    /// Reserves more bytes. Without room for them, nothing changes.
    ///
    /// @return whether there is room; after [#end] always true, without a reservation
    public synchronized boolean add(long more) {
        if (isOver) {
            return true;
        }
        var grant = budget.take(more, bytes + more <= MemoryBudget.SMALL_BYTES_MAX);
        if (grant == Grant.REFUSED) {
            return false;
        }
        bytes += more;
        mustArriveAtOnce |= grant == Grant.NEARLY_FULL;
        return true;
    }

    /// The same for bytes that may stay for long.
    public synchronized boolean addWaiting(long more) {
        if (!add(more)) {
            return false;
        }
        if (!mustArriveAtOnce) {
            return true;
        }
        mustArriveAtOnce = false;
        give(more);
        return false;
    }

    /// Reserves so many bytes in all. Without room for them, nothing changes.
    public synchronized boolean resize(long wanted) {
        if (wanted > bytes) {
            return add(wanted - bytes);
        }
        give(bytes - wanted);
        return true;
    }

    public synchronized long bytes() {
        return bytes;
    }

    /// Does it use memory that is reserved for messages that arrive at once?
    public synchronized boolean mustArriveAtOnce() {
        return mustArriveAtOnce;
    }

    /// Releases some bytes.
    public synchronized void give(long fewer) {
        if (!isOver && fewer > 0) {
            budget.giveBack(fewer);
            bytes -= fewer;
        }
    }

    /// Releases everything. May be called again.
    public synchronized void release() {
        give(bytes);
        mustArriveAtOnce = false;
    }

    /// Releases everything for good. Later reservations have no effect.
    public synchronized void end() {
        release();
        isOver = true;
    }
}
