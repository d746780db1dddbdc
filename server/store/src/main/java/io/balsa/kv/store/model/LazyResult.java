package io.balsa.kv.store.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The result of a command or query, or everything that is needed to compute it.
///
/// Long answers are computed by the caller who wants them, on a thread where nobody else waits.
/// Members without such a caller never compute them.
public sealed interface LazyResult permits KvResult, LazyResult.Unmade {
    /// The result, which is computed now if necessary. Can be called on any thread.
    KvResult result();

    /// A result that takes long to compute. It shows the store as it was when the request came, and
    /// keeps that state in memory.
    record Unmade(Supplier<KvResult> recipe) implements LazyResult {
        @Override
        public KvResult result() {
            return recipe.get();
        }
    }

    /// The result of a transaction, from the results of its operations.
    static LazyResult ofTxn(long revision, boolean succeeded, List<LazyResult> operations) {
        for (var operation : operations) {
            if (operation instanceof Unmade) {
                return new Unmade(() -> made(revision, succeeded, operations));
            }
        }
        return made(revision, succeeded, operations);
    }

    private static KvResult made(long revision, boolean succeeded, List<LazyResult> operations) {
        var results = new ArrayList<KvResult>(operations.size());
        for (var operation : operations) {
            results.add(operation.result());
        }
        return new KvResult.TxnResult(revision, succeeded, results);
    }
}
