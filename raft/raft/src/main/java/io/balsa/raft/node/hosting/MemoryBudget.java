package io.balsa.raft.node.hosting;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The memory that the groups of a host use for commands and entries. While the total is within the
/// limit, any group may use more. Above it, only groups that hold less than an equal share may, so
/// a busy group cannot take the memory of the others. Thread-safe.
public final class MemoryBudget {
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    /// The number of accounts that hold any memory.
    private final AtomicInteger holders = new AtomicInteger();

    public MemoryBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// The bytes that all groups hold.
    public long bytes() {
        return bytes.get();
    }

    public Account openAccount() {
        return new Account();
    }

    /// The memory of one group.
    public final class Account {
        private long held;
        private boolean isClosed;

        private Account() {}

        /// The limit for all groups.
        public long bytesMax() {
            return bytesMax;
        }

        /// Records that the group holds `delta` more bytes, or fewer if it is negative.
        public synchronized void add(long delta) {
            if (isClosed || delta == 0) {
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

        /// Whether the group must not take more memory.
        public boolean isExhausted() {
            if (bytes.get() <= bytesMax) {
                return false;
            }
            synchronized (this) {
                return held > bytesMax / Math.max(1, holders.get());
            }
        }

        /// Returns all memory of a group that has stopped.
        public synchronized void close() {
            add(-held);
            isClosed = true;
        }
    }
}
