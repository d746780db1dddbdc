package io.balsa.server.service.memory;

import static io.balsa.server.service.memory.MemoryBudget.SMALL_BYTES_MAX;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An amount of memory, and the one rule by which it is shared. Thread-safe.
///
/// A holder may have a fraction of what its siblings leave of their parent's share, and the less
/// they leave, the smaller the fraction: `left / (left + share / 6)`. A sole holder gets six
/// sevenths. Greedy ones that come after it get 6.6%, 2.4% and 1.3%, and the tenth still gets
/// 0.15%. With a constant fraction, the rest would shrink exponentially, and a handful of holders
/// would leave nothing.
///
/// The last eighth of each share is for small messages, so that large ones cannot starve them. The
/// last sixteenth is for those that arrive in one read, so that small ones that never complete
/// cannot do so either.
@SuppressWarnings("EnumOrdinal") // A balance is one small array.
final class Pool {
    /// The parent of all untrusted owners.
    static final Object UNTRUSTED = new Object();

    private static final int HEADROOM_DIVISOR = 6;
    private static final int UNTRUSTED_DIVISOR = 4;
    private static final int BYTES_PER_WAIT = 1 << 10;

    /// A balance has the bytes of each account, followed by their total.
    private static final int TOTAL = Account.values().length;

    private static final long[] NOTHING = new long[TOTAL + 1];

    private final long bytesMax;

    // Guarded by this.
    private final long[] balance = new long[TOTAL + 1];
    private final long[] shortages = new long[TOTAL];
    private final Map<Object, long[]> balances = new HashMap<>();
    private final Map<Object, Wait> waits = new LinkedHashMap<>();
    private long bytesSinceWaitsWereServed;

    /// The result of [#take], from best to worst.
    enum Grant {
        GRANTED,

        /// Granted from the part that is for messages that arrive in one read.
        NEARLY_FULL,

        REJECTED
    }

    /// @param onTaken runs once the bytes have been taken for `budget`
    record Wait(MemoryBudget budget, long bytes, Runnable onTaken) {}

    Pool(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized Grant take(MemoryBudget budget, long bytes, boolean isSmall) {
        var grant = bytes == 0 ? Grant.GRANTED : check(budget, bytes, isSmall);
        if (grant == Grant.REJECTED) {
            shortages[budget.account.ordinal()]++;
        } else {
            book(budget, bytes);
        }
        return grant;
    }

    /// Takes memory as soon as it is available. Returns false if it never will be.
    boolean await(Object waiter, Wait wait) {
        if (new Pool(bytesMax).check(wait.budget, wait.bytes, false) == Grant.REJECTED) {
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
        var fits = check(wait.budget, wait.bytes, false) != Grant.REJECTED;
        if (fits) {
            book(wait.budget, wait.bytes);
        }
        return fits;
    }

    private Grant check(MemoryBudget budget, long bytes, boolean isSmall) {
        var account = budget.account;
        var ofAccount =
                check(
                        budget.holders,
                        account.ordinal(),
                        account.bytesMax(bytesMax),
                        bytes,
                        isSmall);
        var ofTotal = check(budget.holders, TOTAL, bytesMax, bytes, isSmall);
        return ofAccount.compareTo(ofTotal) > 0 ? ofAccount : ofTotal;
    }

    /// Whether every holder stays within its share of one column of the balances.
    private Grant check(List<Object> holders, int column, long max, long bytes, boolean isSmall) {
        var share = max;
        var ofParent = balance[column];
        var isNearlyFull = false;
        for (var holder : holders) {
            var held = balances.getOrDefault(holder, NOTHING)[column];
            share = share(share, ofParent - held);
            share = holder.equals(UNTRUSTED) ? Math.min(share, max / UNTRUSTED_DIVISOR) : share;
            if (held + bytes > (isSmall ? share : share - share / 8)) {
                return Grant.REJECTED;
            }
            isNearlyFull |= held + bytes > share - share / 16;
            ofParent = held;
        }
        if (balance[column] + bytes > max) {
            return Grant.REJECTED;
        }
        return isNearlyFull ? Grant.NEARLY_FULL : Grant.GRANTED;
    }

    private static long share(long ofParent, long heldBySiblings) {
        var left = (double) (ofParent - heldBySiblings);
        return left <= 0 ? 0 : (long) (left * left / (left + (double) ofParent / HEADROOM_DIVISOR));
    }

    private void book(MemoryBudget budget, long bytes) {
        add(balance, budget.account, bytes);
        for (var holder : budget.holders) {
            var held = balances.computeIfAbsent(holder, _ -> new long[TOTAL + 1]);
            add(held, budget.account, bytes);
            if (held[TOTAL] == 0) {
                balances.remove(holder);
            }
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

    synchronized int holders() {
        return balances.size();
    }
}
