package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionLimits;
import io.balsa.kv.store.model.WorkLimits;

import org.jspecify.annotations.Nullable;

/// What remains of a request's [WorkLimits], and of the space for a response that a session stores.
public final class WorkBudget {

    /// The overhead of a key-value in a response.
    private static final long KEY_VALUE_BYTES = 64;

    private long keys;
    private long responseBytes = SessionLimits.STORED_RESPONSE_BYTES_MAX;

    public WorkBudget(long keys) {
        this.keys = keys;
    }

    /// For a transaction.
    public static WorkBudget of(WorkLimits limits) {
        return new WorkBudget(limits.transactionKeysMax());
    }

    /// For requests that have already been checked.
    public static WorkBudget unlimited() {
        return of(WorkLimits.NONE);
    }

    /// Charges for visited keys. Returns false once the limit is exceeded.
    public boolean chargeKeys(long keys) {
        this.keys = left(this.keys, keys);
        return this.keys >= 0;
    }

    /// Charges for key-values that a session would store.
    public void chargeResponse(long keyValues, long bytes) {
        responseBytes = left(responseBytes, keyValues * KEY_VALUE_BYTES + bytes);
    }

    private static long left(long before, long cost) {
        return cost > before ? -1 : before - cost;
    }

    /// Which limit was exceeded, or null.
    public @Nullable Problem problem() {
        if (keys < 0) {
            return Problem.TOO_MANY_KEYS;
        }
        return responseBytes < 0 ? Problem.RESPONSE_TOO_LARGE : null;
    }
}
