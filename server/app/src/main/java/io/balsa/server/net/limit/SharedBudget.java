package io.balsa.server.net.limit;

import io.balsa.server.net.limit.MemoryBudget.Grant;

import java.util.HashMap;
import java.util.Map;

/// The memory that all owners share for one purpose. Thread-safe.
///
/// An owner may hold a fraction of what the others leave, and the less they leave, the smaller the
/// fraction: `left / (left + budget / 6)`. A sole owner gets six sevenths. Greedy owners that come
/// after it get 6.6%, 2.4% and 1.3%, and the tenth still gets 0.15%. With a constant fraction, the
/// rest would shrink exponentially, and a handful of owners would leave nothing.
///
/// Untrusted owners cost an attacker nothing to create. Together they therefore count as one owner,
/// which gets at most a quarter, and they share that by the same rule.
///
/// The last eighth of an owner's share is reserved for small messages, and the last sixteenth for
/// those that arrive in one read ([MemoryBudget]).
public final class SharedBudget {
    private static final int HEADROOM_DIVISOR = 6;
    private static final int UNTRUSTED_DIVISOR = 4;

    private volatile long bytesMax;

    // Guarded by this.
    private final Owners trusted = new Owners();
    private final Owners untrusted = new Owners();

    private static final class Owners {
        final Map<Object, Account> accounts = new HashMap<>();
        long bytes;
    }

    private static final class Account {
        long bytes;
    }

    public SharedBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// The share of an owner.
    public MemoryBudget of(Object owner, boolean isTrusted) {
        return new MemoryBudget() {
            @Override
            public Grant take(long bytes, boolean isSmall) {
                return charge(owner, isTrusted, bytes, isSmall);
            }

            @Override
            public void release(long bytes) {
                refund(owner, isTrusted, bytes);
            }
        };
    }

    public long bytesMax() {
        return bytesMax;
    }

    /// Owners that now hold more than their share get nothing until they have released it.
    synchronized void resize(long bytes) {
        bytesMax = bytes;
    }

    public synchronized long used() {
        return trusted.bytes + untrusted.bytes;
    }

    /// The number of owners that hold something.
    public synchronized int owners() {
        return trusted.accounts.size() + untrusted.accounts.size();
    }

    private synchronized Grant charge(
            Object owner, boolean isTrusted, long bytes, boolean isSmall) {
        if (bytes == 0) {
            return Grant.GRANTED;
        }
        var owners = isTrusted ? trusted : untrusted;
        var account = owners.accounts.get(owner);
        var held = account == null ? 0 : account.bytes;
        var share =
                isTrusted
                        ? share(bytesMax, used() - held)
                        : share(untrustedBytesMax(), untrusted.bytes - held);
        if (held + bytes > (isSmall ? share : share - share / 8)) {
            return Grant.REJECTED;
        }
        if (account == null) {
            account = new Account();
            owners.accounts.put(owner, account);
        }
        account.bytes += bytes;
        owners.bytes += bytes;
        return account.bytes > share - share / 16 ? Grant.NEARLY_FULL : Grant.GRANTED;
    }

    private synchronized void refund(Object owner, boolean isTrusted, long bytes) {
        var owners = isTrusted ? trusted : untrusted;
        var account = owners.accounts.get(owner);
        if (account != null) {
            owners.bytes -= bytes;
            account.bytes -= bytes;
            if (account.bytes == 0) {
                owners.accounts.remove(owner);
            }
        }
    }

    private long untrustedBytesMax() {
        return Math.min(bytesMax / UNTRUSTED_DIVISOR, share(bytesMax, trusted.bytes));
    }

    private static long share(long budget, long heldByOthers) {
        var left = (double) (budget - heldByOthers);
        return left <= 0 ? 0 : (long) (left * left / (left + (double) budget / HEADROOM_DIVISOR));
    }
}
