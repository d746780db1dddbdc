package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.LatestKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.Visitor;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

/// The key-values at an earlier revision: the latest ones that are old enough, merged with the
/// versions in the history that ended after the revision.
///
/// @param budget charged for each key read. Once it is exhausted, scans stop early and counts are
///   wrong.
public record HistoricalKeyValues(
        LatestKeyValues latest, History.View history, long revision, WorkBudget budget)
        implements OrderedKeyValues {
    /// The history is searched by comparing keys. This many bytes of one count as another key.
    private static final int KEY_BYTES = 256;

    @Override
    public @Nullable KeyValue get(Bytes key) {
        var keyValue = latest.get(key);
        return keyValue != null && wasThere(keyValue)
                ? keyValue
                : next(history.at(revision, KeyRange.of(key)));
    }

    private boolean wasThere(KeyValue keyValue) {
        return keyValue.modRevision() <= revision;
    }

    /// Reads only keys modified later, but charges for the whole range, because members differ in
    /// which keys they can skip.
    @Override
    public long count(KeyRange keys) {
        if (!budget.chargeKeys(latest.count(keys))) {
            return 0;
        }
        var count = latest.countUntil(revision, keys);
        var ended = history.at(revision, keys);
        while (next(ended) != null) {
            count++;
        }
        return count;
    }

    /// Must read all keys of the range.
    @Override
    public long bytes(KeyRange keys) {
        var bytes = new long[1];
        scan(
                keys,
                keyValue -> {
                    bytes[0] += keyValue.bytes();
                    return true;
                });
        return bytes[0];
    }

    /// A cheap upper bound on what a scan of a range is charged.
    public long costMax(KeyRange keys) {
        return (latest.count(keys) + history.countMax(keys)) * cost(history.longestKeyBytes());
    }

    private static int cost(int keyBytes) {
        return 1 + keyBytes / KEY_BYTES;
    }

    @Override
    public void scan(KeyRange keys, Visitor visitor) {
        var merge = new Merge(history.at(revision, keys), visitor);
        latest.scan(keys, merge);
        merge.emitRest();
    }

    /// The next version that was visible at the revision, or null at the end.
    private @Nullable KeyValue next(History.View.Cursor ended) {
        for (var keyValue = ended.next();
                keyValue != null && budget.chargeKeys(cost(keyValue.key().size()));
                keyValue = ended.next()) {
            if (wasThere(keyValue)) {
                return keyValue;
            }
        }
        return null;
    }

    /// Merges versions from the history with the latest key-values, in key order.
    private final class Merge implements Visitor {
        private final History.View.Cursor ended;
        private final Visitor visitor;
        private @Nullable KeyValue next;
        private boolean continues = true;

        Merge(History.View.Cursor ended, Visitor visitor) {
            this.ended = ended;
            this.visitor = visitor;
            this.next = HistoricalKeyValues.this.next(ended);
        }

        @Override
        public boolean visit(KeyValue keyValue) {
            while (continues && next != null && next.key().compareTo(keyValue.key()) <= 0) {
                emitNext(next);
            }
            var compared = next == null ? 0 : Math.min(next.key().size(), keyValue.key().size());
            continues =
                    continues
                            && budget.chargeKeys(cost(compared))
                            && (!wasThere(keyValue) || visitor.visit(keyValue));
            return continues;
        }

        void emitRest() {
            while (continues && next != null) {
                emitNext(next);
            }
        }

        private void emitNext(KeyValue keyValue) {
            continues = visitor.visit(keyValue);
            next = continues ? HistoricalKeyValues.this.next(ended) : null;
        }
    }
}
