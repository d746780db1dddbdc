package io.balsa.raft.host;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// The bytes of memory or of disk that the groups of a host may use together.
///
/// While the total is within the limit, any group may use more. Above it, only groups that hold
/// less than an equal share may, so a busy group cannot take the space of the others. Thread-safe.
final class Budget {
    private final long bytesMax;
    private final LongSupplier reserved;
    private final AtomicLong bytes = new AtomicLong();

    /// The number of accounts that hold any memory.
    private final AtomicInteger holders = new AtomicInteger();

    /// @param bytesMax [Long#MAX_VALUE] for no limit; nothing is counted then
    Budget(long bytesMax) {
        this(bytesMax, () -> 0);
    }

    /// @param reserved how much of the limit is taken by something else
    Budget(long bytesMax, LongSupplier reserved) {
        this.bytesMax = bytesMax;
        this.reserved = reserved;
    }

    /// The bytes that all groups hold.
    long bytes() {
        return bytes.get();
    }

    /// Whether they hold more than half the limit.
    boolean isHigh() {
        return bytes.get() > bytesMax / 2;
    }

    Account openAccount() {
        return new Account();
    }

    /// The share of one group.
    final class Account {
        private long held;
        private boolean isClosed;

        private Account() {}

        /// The limit for all groups.
        long bytesMax() {
            return bytesMax;
        }

        /// Records that the group holds `delta` more bytes, or fewer if it is negative.
        void add(long delta) {
            if (delta != 0 && bytesMax != Long.MAX_VALUE) {
                count(delta);
            }
        }

        private synchronized void count(long delta) {
            if (isClosed) {
                return;
            }
            if (held == 0) {
                holders.incrementAndGet();
            }
            held += delta;
            bytes.addAndGet(delta);
            if (held == 0) {
                holders.decrementAndGet();
            }
        }

        /// Whether the group must not take more.
        boolean isExhausted() {
            return exceeds(Math.max(bytesMax / 2, bytesMax - reserved.getAsLong()));
        }

        /// Whether the group would be exhausted at half the limit, and should free what it can.
        boolean isHigh() {
            return exceeds(bytesMax / 2);
        }

        private boolean exceeds(long limit) {
            if (bytes.get() <= limit) {
                return false;
            }
            synchronized (this) {
                return held > limit / Math.max(1, holders.get());
            }
        }

        /// Returns all bytes of a group that has stopped.
        synchronized void close() {
            add(-held);
            isClosed = true;
        }
    }
}
