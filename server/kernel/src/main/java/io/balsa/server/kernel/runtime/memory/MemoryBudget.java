package io.balsa.server.kernel.runtime.memory;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The memory that one connection of one owner may use for one purpose. Thread-safe.
public final class MemoryBudget {
    /// The largest small message.
    static final int SMALL_BYTES_MAX = 64 << 10;

    final Pool pool;
    final Account account;

    /// Who is charged. Each is a part of the one before it.
    final List<Pool.Holder> holders;

    // Written while holding this object's lock, under which the pool is never released.
    private volatile long prepaid;
    private long unused;
    private volatile boolean isPrepaying;
    private boolean isSettled;

    MemoryBudget(Pool pool, Account account, List<Pool.Holder> holders) {
        this.pool = pool;
        this.account = account;
        this.holders = holders;
    }

    /// A budget that is shared with nobody, for any purpose.
    public static MemoryBudget exclusive(long bytesMax) {
        return new MemoryBudget(new Pool(bytesMax), Account.RESPONSES, List.of());
    }

    /// A new, empty reservation for one message.
    public Reservation reservation() {
        return new Reservation(this);
    }

    /// Sets memory aside until [#settle]. Reservations use it first, and refill it.
    ///
    /// @return true, on any thread, once the bytes are set aside; false at once if they never can
    ///   be
    public CompletableFuture<Boolean> prepay(long bytes) {
        isPrepaying = true;
        long more;
        synchronized (this) {
            more = bytes - unused;
        }
        if (more <= 0) {
            return completedFuture(true);
        }
        if (pool.take(this, more, bytes <= SMALL_BYTES_MAX)) {
            deposit(more);
            return completedFuture(true);
        }
        refund(); // Budgets that each held a part while they waited would wait for each other.
        var paid = new CompletableFuture<Boolean>();
        Runnable onTaken =
                () -> {
                    deposit(bytes);
                    paid.complete(true);
                };
        return pool.await(this, new Pool.Wait(this, bytes, onTaken))
                ? paid
                : completedFuture(false);
    }

    /// Returns what has been prepaid, and ends any wait for it. Later prepayments have no effect.
    public void settle() {
        synchronized (this) {
            isSettled = true;
        }
        if (isPrepaying) {
            pool.cancelWait(this);
            refund();
        }
    }

    private void deposit(long bytes) {
        synchronized (this) {
            if (!isSettled) {
                prepaid += bytes;
                unused += bytes;
                return;
            }
        }
        pool.release(this, bytes);
    }

    /// Returns what has been prepaid, and is not reserved.
    public void refund() {
        if (prepaid == 0) {
            return;
        }
        long bytes;
        synchronized (this) {
            bytes = unused;
            unused = 0;
            prepaid = 0;
        }
        pool.release(this, bytes);
    }

    boolean take(long bytes, boolean isSmall) {
        if (prepaid == 0) {
            return pool.take(this, bytes, isSmall);
        }
        synchronized (this) {
            var covered = Math.min(unused, bytes);
            var isTaken = pool.take(this, bytes - covered, isSmall);
            unused -= isTaken ? covered : 0;
            return isTaken;
        }
    }

    void release(long bytes) {
        var kept = 0L;
        if (prepaid > 0) {
            synchronized (this) {
                kept = Math.min(bytes, prepaid - unused);
                unused += kept;
            }
        }
        pool.release(this, bytes - kept);
    }
}
