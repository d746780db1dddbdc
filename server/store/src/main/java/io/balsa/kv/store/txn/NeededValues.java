package io.balsa.kv.store.txn;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;

import java.util.List;

/// Reads the values that a command will need once it has begun to write, when it may no longer
/// fail. The command's work limits bound them.
///
/// @param isStored whether a session stores the response, so that every member needs its values
record NeededValues(ReadView view, boolean isStored) {
    /// @throws ValueUnavailableException if one cannot be read
    void load(List<Operation> path) {
        for (var i = 0; i < path.size(); i++) {
            switch (path.get(i)) {
                case Put(var key, var value, _, var previous) when value == null || previous -> {
                    var old = view.latest().get(key);
                    if (old != null) {
                        need(old, value == null || isStored);
                    }
                }
                case DeleteRange(var keys, var previous) when previous ->
                        view.latest().scan(keys, keyValue -> need(keyValue, isStored));
                case RangeQuery query when isStored && readsValues(query) ->
                        load(query, path.subList(0, i));
                default -> {}
            }
        }
    }

    private static boolean readsValues(RangeQuery query) {
        return query.projection() != Projection.COUNT
                && (query.projection() != Projection.KEYS || query.sort().by() == SortBy.VALUE);
    }

    private void load(RangeQuery query, List<Operation> earlier) {
        var left = new long[] {RangeExecution.endsAtLimit(query) ? query.limit() : Long.MAX_VALUE};
        view.at(query, WorkBudget.unlimited())
                .scan(
                        query.keys(),
                        keyValue ->
                                (query.revision() <= 0 && isDeleted(keyValue, earlier))
                                        || (need(keyValue, true) && --left[0] > 0));
    }

    private static boolean isDeleted(KeyValue keyValue, List<Operation> earlier) {
        return earlier.stream()
                .anyMatch(each ->
                        each instanceof DeleteRange(var keys, _) && keys.contains(keyValue.key()));
    }

    /// Returns true.
    ///
    /// @param onEveryMember false if only the caller's member reads it, and later
    private static boolean need(KeyValue keyValue, boolean onEveryMember) {
        checkNotLost(keyValue);
        if (onEveryMember && !keyValue.isLoaded()) {
            var _ = keyValue.loaded();
        }
        return true;
    }

    static void checkNotLost(KeyValue keyValue) {
        if (keyValue.isLost()) {
            throw ValueUnavailableException.lost(keyValue);
        }
    }
}
