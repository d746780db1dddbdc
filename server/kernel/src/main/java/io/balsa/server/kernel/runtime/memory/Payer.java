package io.balsa.server.kernel.runtime.memory;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;

import java.util.List;

/// One connection of one owner, as the [Ledger] knows it. Thread-safe.
public final class Payer {
    private final Classification classification;
    private final Pool pool;
    private final List<Pool.Holder> holders;
    private final Pool decoded;
    private final List<Pool.Holder> decodedHolders;

    /// @param decoded for [Account#DECODED]
    Payer(Classification classification, Pool pool, Pool decoded) {
        this.classification = classification;
        this.pool = pool;
        this.holders = pool.newConnection(classification);
        this.decoded = decoded;
        this.decodedHolders =
                decoded.equals(pool) ? holders : decoded.newConnection(classification);
    }

    public Classification classification() {
        return classification;
    }

    /// See [Classification#isTrusted].
    public boolean isTrusted() {
        return classification.isTrusted();
    }

    /// Whether its owner's requests take less than a quarter of their share.
    public boolean hasAmpleMemory() {
        return pool.isAmple(budget(Account.REQUESTS));
    }

    /// A new budget for one call.
    public MemoryBudget budget(Account account) {
        return account == Account.DECODED
                ? new MemoryBudget(decoded, account, decodedHolders)
                : new MemoryBudget(pool, account, holders);
    }
}
