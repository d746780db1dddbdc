package io.balsa.server.service.memory;

import java.util.List;

/// The memory that one connection of one owner may use for one purpose. Thread-safe.
public final class MemoryBudget {
    /// The largest small message.
    static final int SMALL_BYTES_MAX = 64 << 10;

    final Pool pool;
    final Account account;

    /// Who is charged. Each is a part of the one before it.
    final List<Object> holders;

    MemoryBudget(Pool pool, Account account, List<Object> holders) {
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
}
