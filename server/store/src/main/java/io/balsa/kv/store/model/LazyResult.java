package io.balsa.kv.store.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The result of a command or query, or everything that is needed to compute it.
///
/// Long answers are computed by the caller who wants them, on a thread where nobody else waits.
/// Members without such a caller never compute them.
public sealed interface LazyResult permits KvResult, LazyResult.Deferred {
    /// The result, which is computed now if necessary. Can be called on any thread.
    KvResult result();

    /// A result that takes long to compute. It shows the store as it was when the request came, and
    /// keeps that state in memory.
    record Deferred(Supplier<KvResult> computation) implements LazyResult {
        @Override
        public KvResult result() {
            return computation.get();
        }
    }

    /// The result of a transaction, from the results of its operations.
    static LazyResult ofTxn(long revision, boolean succeeded, List<LazyResult> operations) {
        for (var operation : operations) {
            if (operation instanceof Deferred) {
                return new Deferred(() -> combine(revision, succeeded, operations));
            }
        }
        return combine(revision, succeeded, operations);
    }

    private static KvResult combine(long revision, boolean succeeded, List<LazyResult> operations) {
        var results = new ArrayList<KvResult>(operations.size());
        for (var operation : operations) {
            results.add(operation.result());
        }
        return new KvResult.TxnResult(revision, succeeded, results);
    }
}
