package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.LatestKeyValues;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.mvcc.History.KeyVersion;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// A read view of the store: the latest key-values and those of earlier revisions.
///
/// @param revision the revision of the latest change
/// @param compactedRevision the oldest readable revision
/// @param indexBytes the memory of its keys and its history, which is the same on all members
public record ReadView(
        LatestKeyValues latest,
        History.View history,
        long revision,
        long compactedRevision,
        long indexBytes) {

    /// Why a range query outside a transaction must be rejected, or null.
    public @Nullable Problem problem(RangeQuery query) {
        return query.revision() > 0 ? problemInTxn(query) : null;
    }

    /// Why a range query inside a transaction must be rejected, or null. As in etcd, a negative
    /// revision means "latest" only outside transactions.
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

    /// Passes the key-values at the compacted revision to `consumer`: all that a compaction leaves
    /// of the revisions up to it.
    public void forEachAtCompaction(Consumer<KeyValue> consumer) {
        forEachAt(compactedRevision, consumer);
    }

    /// Passes the versions that were written or superseded after `since`, and are not compacted, to
    /// `consumer`, in [KeyVersion#ORDER].
    public void forEachChangedSince(long since, Consumer<KeyVersion> consumer) {
        var ended = history.at(Math.max(since, compactedRevision), KeyRange.ALL);
        var next = new AtomicReference<@Nullable KeyVersion>(ended.nextVersion());
        latest.forEachChangedSince(
                since,
                keyValue -> {
                    var old = next.getPlain();
                    for (;
                            old != null && old.keyValue().key().compareTo(keyValue.key()) <= 0;
                            old = ended.nextVersion()) {
                        consumer.accept(old);
                    }
                    next.setPlain(old);
                    consumer.accept(new KeyVersion(keyValue, KeyVersion.NO_END));
                });
        for (var old = next.getPlain(); old != null; old = ended.nextVersion()) {
            consumer.accept(old);
        }
    }

    /// The key-values at the revision of a valid query.
    ///
    /// @param budget charged for each key read in addition to those returned
    public OrderedKeyValues at(RangeQuery query, WorkBudget budget) {
        return query.revision() <= 0 || query.revision() >= revision
                ? latest
                : new HistoricalKeyValues(latest, history, query.revision(), budget);
    }
}
