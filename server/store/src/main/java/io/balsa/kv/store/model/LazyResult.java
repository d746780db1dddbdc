package io.balsa.kv.store.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The result of a command or query, or a computation that produces it.
///
/// The caller computes an expensive result off the apply thread. Members with no waiting caller
/// never compute it.
public sealed interface LazyResult permits KvResult, LazyResult.Deferred {
    /// The result, computed now if necessary. May be called on any thread.
    KvResult result();

    /// A result that is expensive to compute. It reflects the store at the time of the request, and
    /// pins that state in memory.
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
