package io.balsa.server.kernel.runtime.memory;

import static io.balsa.server.kernel.runtime.memory.MemoryBudget.SMALL_BYTES_MAX;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;

import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/// An amount of memory, of which each holder gets its [FairShare] of its parent's share.
/// Thread-safe.
///
/// The last eighth of each share is for small messages, so that large ones cannot starve them.
@SuppressWarnings("EnumOrdinal") // A balance is one small array.
final class Pool {
    private static final int UNTRUSTED_DIVISOR = 4;
    private static final int BYTES_PER_WAIT = 1 << 10;

    /// A balance has the bytes of each account, followed by their total.
    private static final int TOTAL = Account.values().length;

    private final long bytesMax;

    // Guarded by this.
    private final long[] balance = new long[TOTAL + 1];
    private final long[] shortages = new long[TOTAL];
    private final Holder untrusted = new Holder(null, UNTRUSTED_DIVISOR);

    /// An owner is forgotten once no budget refers to it, and so none can release anything.
    private final Map<Classification, WeakReference<Holder>> owners = new WeakHashMap<>();

    private final Map<Object, Wait> waits = new LinkedHashMap<>();
    private long bytesSinceWaitsWereServed;

    /// All untrusted owners together, one owner, or one connection.
    static final class Holder {
        /// Keeps an owner's entry in [#owners].
        final @Nullable Classification key;

        /// It gets at most this fraction of the pool.
        final int divisor;

        final long[] balance = new long[TOTAL + 1];

        Holder(@Nullable Classification key, int divisor) {
            this.key = key;
            this.divisor = divisor;
        }
    }

    /// @param onTaken runs once the bytes have been taken for `budget`
    record Wait(MemoryBudget budget, long bytes, Runnable onTaken) {}

    Pool(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Who is charged for a further connection of an owner. Each is a part of the one before it.
    synchronized List<Holder> newConnection(Classification call) {
        var known = owners.get(call);
        var owner = known == null ? null : known.get();
        if (owner == null) {
            owner = new Holder(call, call.isTrusted() ? 1 : 2 * UNTRUSTED_DIVISOR);
            owners.remove(call);
            owners.put(call, new WeakReference<>(owner));
        }
        var connection = new Holder(null, 1);
        return call.isTrusted()
                ? List.of(owner, connection)
                : List.of(untrusted, owner, connection);
    }

    /// Returns false, and changes nothing, if the bytes exceed a share.
    synchronized boolean take(MemoryBudget budget, long bytes, boolean isSmall) {
        var fits = bytes == 0 || fits(budget, bytes, isSmall);
        if (fits) {
            book(budget, bytes);
        } else {
            shortages[budget.account.ordinal()]++;
        }
        return fits;
    }

    /// Takes memory as soon as it is available. Returns false if it never will be.
    boolean await(Object waiter, Wait wait) {
        if (!fitsAlone(wait.budget, wait.bytes)) {
            return false;
        }
        synchronized (this) {
            if (!tryServe(wait)) {
                waits.put(waiter, wait);
                return true;
            }
        }
        wait.onTaken.run();
        return true;
    }

    private boolean fitsAlone(MemoryBudget budget, long bytes) {
        var pool = new Pool(bytesMax);
        var holders = budget.holders.stream().map(it -> new Holder(null, it.divisor)).toList();
        return pool.fits(new MemoryBudget(pool, budget.account, holders), bytes, false);
    }

    /// Whether the owner of a budget holds less than a quarter of its share of that account.
    synchronized boolean isAmple(MemoryBudget budget) {
        var column = budget.account.ordinal();
        var owner = budget.holders.subList(0, budget.holders.size() - 1);
        var more = 3 * owner.getLast().balance[column];
        return fits(owner, column, budget.account.bytesMax(bytesMax), more, true);
    }

    synchronized void cancelWait(Object waiter) {
        waits.remove(waiter);
    }

    /// Returns memory. Waits are served, oldest first, whenever enough has been returned to pay for
    /// looking at all of them, so that many of them do not slow down every small request.
    void release(MemoryBudget budget, long bytes) {
        List<Wait> served;
        synchronized (this) {
            book(budget, -bytes);
            bytesSinceWaitsWereServed += bytes;
            var enough = Math.max(SMALL_BYTES_MAX, (long) BYTES_PER_WAIT * waits.size());
            if (waits.isEmpty() || bytesSinceWaitsWereServed < enough) {
                return;
            }
            bytesSinceWaitsWereServed = 0;
            served = serveWaits();
        }
        served.forEach(wait -> wait.onTaken.run());
    }

    private List<Wait> serveWaits() {
        var served = new ArrayList<Wait>();
        for (var each = waits.values().iterator(); each.hasNext(); ) {
            var wait = each.next();
            if (tryServe(wait)) {
                served.add(wait);
                each.remove();
            }
        }
        return served;
    }

    private boolean tryServe(Wait wait) {
        var fits = fits(wait.budget, wait.bytes, false);
        if (fits) {
            book(wait.budget, wait.bytes);
        }
        return fits;
    }

    private boolean fits(MemoryBudget budget, long bytes, boolean isSmall) {
        var account = budget.account;
        return fits(budget.holders, account.ordinal(), account.bytesMax(bytesMax), bytes, isSmall)
                && fits(budget.holders, TOTAL, bytesMax, bytes, isSmall);
    }

    /// Whether every holder stays within its share of one column of the balances.
    private boolean fits(List<Holder> holders, int column, long max, long bytes, boolean isSmall) {
        var share = max;
        var ofParent = balance[column];
        for (var holder : holders) {
            var held = holder.balance[column];
            share = Math.min(FairShare.of(share, ofParent - held), max / holder.divisor);
            if (held + bytes > (isSmall ? share : share - share / 8)) {
                return false;
            }
            ofParent = held;
        }
        return balance[column] + bytes <= max;
    }

    private void book(MemoryBudget budget, long bytes) {
        add(balance, budget.account, bytes);
        for (var holder : budget.holders) {
            add(holder.balance, budget.account, bytes);
        }
    }

    private static void add(long[] balance, Account account, long bytes) {
        balance[account.ordinal()] += bytes;
        balance[TOTAL] += bytes;
    }

    long bytesMax() {
        return bytesMax;
    }

    synchronized long used(Account account) {
        return balance[account.ordinal()];
    }

    synchronized long shortages(Account account) {
        return shortages[account.ordinal()];
    }
}
