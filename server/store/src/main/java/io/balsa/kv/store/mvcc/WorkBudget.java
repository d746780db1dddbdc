package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.WorkLimits;

import org.jspecify.annotations.Nullable;

/// How much of its [WorkLimits] a request has left.
public final class WorkBudget {
    /// Loading so many bytes takes about as long as looking at another key on disk.
    private static final int LOADED_BYTES = 1_024;

    /// The cost of a pair in an answer, in addition to its bytes.
    private static final long KEY_VALUE_BYTES = 64;

    private long keys;
    private long responseBytes;

    public WorkBudget(long keys, long responseBytes) {
        this.keys = keys;
        this.responseBytes = responseBytes;
    }

    /// For a transaction.
    public static WorkBudget of(WorkLimits limits) {
        return new WorkBudget(limits.transactionKeysMax(), limits.responseBytesMax());
    }

    /// For requests that were checked before.
    public static WorkBudget unlimited() {
        return of(WorkLimits.NONE);
    }

    /// Returns false if a limit is exceeded. The caller can stop then.
    public boolean chargeKeys(long keys) {
        this.keys = left(this.keys, keys);
        return this.keys >= 0;
    }

    /// Returns false if a limit is exceeded. The caller can stop then.
    public boolean chargeResponse(long keyValues, long bytes) {
        responseBytes = left(responseBytes, keyValues * KEY_VALUE_BYTES + bytes);
        return responseBytes >= 0;
    }

    /// A pair of this size is not in the answer after all. Only call it while there is no problem.
    public void refund(long bytes) {
        responseBytes += KEY_VALUE_BYTES + bytes;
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

    /// The cost of visiting a pair, in keys. A store on disk loads its value, needed or not, and
    /// all members must count the same.
    public static long cost(KeyValue keyValue) {
        return 1 + keyValue.bytes() / LOADED_BYTES;
    }
}
