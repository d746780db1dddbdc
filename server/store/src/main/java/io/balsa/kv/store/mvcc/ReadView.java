package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.storage.LatestKeyValues;
import io.balsa.kv.store.storage.OrderedKeyValues;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// The readable state of a store at some moment: the latest pairs, and those of earlier revisions.
///
/// @param revision the revision of the latest change
/// @param compactedRevision the first revision that can be read
public record ReadView(
        LatestKeyValues latest, History.View history, long revision, long compactedRevision) {

    /// The reason why a range query outside a transaction cannot be answered, or null.
    public @Nullable Problem problem(RangeQuery query) {
        return query.revision() > 0 ? problemInTxn(query) : null;
    }

    /// The reason why a range query in a transaction cannot be answered, or null. As in etcd,
    /// negative revisions mean the latest one only outside transactions.
    public @Nullable Problem problemInTxn(RangeQuery query) {
        if (query.revision() > revision) {
            return Problem.FUTURE_REVISION;
        }
        return query.revision() != 0 && query.revision() < compactedRevision
                ? Problem.COMPACTED
                : null;
    }

    /// Passes every key-value at a readable revision to `consumer`, in key order.
    public void forEachAt(long revision, Consumer<KeyValue> consumer) {
        new HistoricalKeyValues(latest, history, revision, WorkBudget.unlimited())
                .scan(
                        KeyRange.ALL,
                        keyValue -> {
                            consumer.accept(keyValue);
                            return true;
                        });
    }

    /// The pairs for a query, which must not have a problem.
    ///
    /// @param budget pays for each key that is read in addition to those in the answer
    public OrderedKeyValues at(RangeQuery query, WorkBudget budget) {
        return query.revision() <= 0 || query.revision() >= revision
                ? latest
                : new HistoricalKeyValues(latest, history, query.revision(), budget);
    }
}
