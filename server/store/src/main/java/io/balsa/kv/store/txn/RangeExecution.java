package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.KeySet;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.LatestKeyValues;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValueList;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.Sort;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.HistoricalKeyValues;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// Executes range queries.
final class RangeExecution {
    /// With a higher limit, all keys are sorted, because [#best] holds its keys as objects.
    private static final int SELECTED_KEYS_MAX = 10_000;

    private RangeExecution() {}

    /// A cheap upper bound on the keys that a query reads.
    static long keysToRead(OrderedKeyValues keyValues, RangeQuery query) {
        if (keyValues instanceof HistoricalKeyValues past) {
            // Keys are counted first and then returned. Their sizes are not known in advance.
            var keys = query.keys().isSingle() ? 1 : 1 + 2 * past.costMax(query.keys());
            return keys + (sortsValues(query) ? QueryExecution.QUICK_KEYS_MAX : 0);
        }
        // Sorting by value may read the disk, so it is never quick.
        return keysToVisit(keyValues, query)
                + (sortsValues(query) ? QueryExecution.QUICK_KEYS_MAX : 0);
    }

    private static boolean sortsValues(RangeQuery query) {
        return query.sort().by() == SortBy.VALUE
                && !query.keys().isSingle()
                && query.projection() != Projection.COUNT;
    }

    private static long keysToVisit(OrderedKeyValues keyValues, RangeQuery query) {
        if (query.projection() == Projection.COUNT || query.keys().isSingle()) {
            return 1;
        }
        var count = keyValues.count(query.keys());
        return 1 + (endsAtLimit(query) ? Math.min(count, query.limit()) : count);
    }

    /// With a filter, many keys may have to be read before enough match.
    private static boolean endsAtLimit(RangeQuery query) {
        return query.limit() > 0
                && cutsBeforeSorting(query)
                && query.filter().equals(RevisionFilter.NONE);
    }

    /// Charges the worst-case cost of the query to `budget` without executing it. An earlier
    /// revision costs more, because its keys must be read to be counted.
    static void reserve(OrderedKeyValues keyValues, RangeQuery query, WorkBudget budget) {
        var keys = keysToVisit(keyValues, query);
        if (query.projection() == Projection.COUNT && keyValues instanceof HistoricalKeyValues) {
            var _ = keyValues.count(query.keys()); // Charges the budget for each key read.
        }
        if (budget.chargeKeys(keys)) {
            chargeForSorting(keyValues, query, budget);
        }
    }

    /// Sorting by value reads the values. Returns false if `budget` is exhausted.
    private static boolean chargeForSorting(
            OrderedKeyValues keyValues, RangeQuery query, WorkBudget budget) {
        return !sortsValues(query)
                || budget.chargeKeys(keyValues.bytes(query.keys()) / ChosenBranch.READ_BYTES);
    }

    /// Executes the query. The result is undefined if `budget` is exhausted.
    static RangeResult execute(
            OrderedKeyValues keyValues, RangeQuery query, long revision, WorkBudget budget) {
        if (query.projection() == Projection.COUNT) {
            var count = keyValues.count(query.keys());
            budget.chargeKeys(1);
            return new RangeResult(revision, List.of(), false, count);
        }
        if (!chargeForSorting(keyValues, query, budget)) {
            return new RangeResult(revision, List.of(), false, 0);
        }
        var limit = query.limit() > 0 ? query.limit() : Long.MAX_VALUE;
        var found =
                cutsBeforeSorting(query)
                        ? first(keyValues, query, limit, budget)
                        : limit < SELECTED_KEYS_MAX
                                ? best(keyValues, query, limit, budget)
                                : first(keyValues, query, Long.MAX_VALUE, budget);
        var page = new KeyValueList();
        for (var i = 0; i < Math.min(found.size(), limit); i++) {
            var keyValue = found.get(i);
            page.add(query.projection() == Projection.KEYS ? keyValue.withoutValue() : keyValue);
        }
        var isMore = found.size() > limit;
        var hasAll = !isMore && query.filter().equals(RevisionFilter.NONE);
        return new RangeResult(
                revision, page, isMore, hasAll ? found.size() : keyValues.count(query.keys()));
    }

    /// Like [#execute], for one of many ranges in a transaction. Key-values that the index does not
    /// share are packed, because together they may be many more than the store has.
    static RangeResult executeInTxn(
            OrderedKeyValues keyValues, RangeQuery query, long revision, WorkBudget budget) {
        var result = execute(keyValues, query, revision, budget);
        if ((query.projection() == Projection.KEYS || !(keyValues instanceof LatestKeyValues))
                && result.keyValues() instanceof KeyValueList list
                && list.size() > 1) {
            list.pack();
        }
        return result;
    }

    /// The first `limit + 1` key-values by key, sorted afterwards.
    private static List<KeyValue> first(
            OrderedKeyValues keyValues, RangeQuery query, long limit, WorkBudget budget) {
        var found = new KeyValueList();
        keyValues.scan(
                query.keys(),
                keyValue -> {
                    if (query.filter().passes(keyValue)) {
                        found.add(keyValue);
                    }
                    return found.size() <= limit && budget.chargeKeys(1);
                });
        return query.sort().by() != SortBy.KEY
                ? found.sorted(order(query.sort()))
                : isInKeyOrder(query.sort()) ? found : found.reversed();
    }

    /// @param position in key order. Sorting compares no keys, which may be very long
    private record Candidate(KeyValue keyValue, long position) {}

    /// The first `limit + 1` key-values in the requested order, selected with a bounded heap.
    private static List<KeyValue> best(
            OrderedKeyValues keyValues, RangeQuery query, long limit, WorkBudget budget) {
        var byPosition = Comparator.comparingLong(Candidate::position);
        var order =
                query.sort().by() == SortBy.KEY
                        ? byPosition.reversed()
                        : Comparator.comparing(Candidate::keyValue, order(query.sort()))
                                .thenComparing(byPosition);
        var best = new PriorityQueue<Candidate>(order.reversed());
        var position = new long[1];
        keyValues.scan(
                query.keys(),
                keyValue -> {
                    var next = new Candidate(keyValue, position[0]++);
                    if (query.filter().passes(keyValue)
                            && (best.size() <= limit || order.compare(next, best.element()) < 0)) {
                        if (best.size() > limit) {
                            best.remove();
                        }
                        best.add(next);
                    }
                    return budget.chargeKeys(1);
                });
        return best.stream().sorted(order).map(Candidate::keyValue).toList();
    }

    /// When the limit applies before sorting, etcd sorts `limit + 1` keys, and so does Balsa.
    private static boolean cutsBeforeSorting(RangeQuery query) {
        return isInKeyOrder(query.sort())
                || (query.sort().order() == Order.NONE
                        && query.filter().equals(RevisionFilter.NONE));
    }

    private static boolean isInKeyOrder(Sort sort) {
        return sort.by() == SortBy.KEY && sort.order() != Order.DESCENDING;
    }

    /// Ties stay in key order.
    private static Comparator<KeyValue> order(Sort sort) {
        Comparator<KeyValue> ascending =
                switch (sort.by()) {
                    case KEY -> throw new IllegalArgumentException("keys are in order already");
                    case VERSION -> Comparator.comparingLong(KeyValue::version);
                    case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
                    case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
                    case VALUE -> new ValuePrefixes()::compare;
                };
        return sort.order() == Order.DESCENDING ? ascending.reversed() : ascending;
    }

    /// Reads the values that a command will need once it has begun to write, when it may no longer
    /// fail. The command's work limits bound them.
    record NeededValues(ReadView view) {
        /// @throws ValueUnavailableException if one cannot be read
        void load(List<Operation> path) {
            var deleted = new KeySet(List.of());
            for (var operation : path) {
                switch (operation) {
                    case Put(var key, var value, _, var previous)
                            when value == null || previous -> {
                        var old = view.latest().get(key);
                        if (old != null && checkNotLost(old) && value == null && !old.isLoaded()) {
                            var _ = old.loaded();
                        }
                    }
                    case DeleteRange(var keys, var previous) when previous && !keys.isEmpty() -> {
                        deleted.forEachGap(
                                keys,
                                gap -> {
                                    view.latest().scan(gap, NeededValues::checkNotLost);
                                    return true;
                                });
                        deleted.add(keys);
                    }
                    default -> {}
                }
            }
        }

        /// Returns true.
        static boolean checkNotLost(KeyValue keyValue) {
            if (keyValue.isLost()) {
                throw ValueUnavailableException.lost(keyValue);
            }
            return true;
        }
    }
}
