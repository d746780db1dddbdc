package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Problem;

import org.jspecify.annotations.Nullable;

/// What remains of a request's [WorkLimits].
public final class WorkBudget {

    private long keys;

    public WorkBudget(long keys) {
        this.keys = keys;
    }

    /// For a transaction.
    public static WorkBudget of(WorkLimits limits) {
        return new WorkBudget(limits.transactionKeysMax());
    }

    /// For a transaction that may visit `more` keys beyond its limit.
    public static WorkBudget of(WorkLimits limits, long more) {
        return new WorkBudget(Math.min(limits.transactionKeysMax(), Long.MAX_VALUE - more) + more);
    }

    /// For requests that have already been checked.
    public static WorkBudget unlimited() {
        return of(WorkLimits.NONE);
    }

    /// Charges for visited keys. Returns false once the limit is exceeded.
    public boolean chargeKeys(long keys) {
        this.keys = keys > this.keys ? -1 : this.keys - keys;
        return this.keys >= 0;
    }

    /// Null unless the limit was exceeded.
    public @Nullable Problem problem() {
        return keys < 0 ? Problem.TOO_MANY_KEYS : null;
    }
}
