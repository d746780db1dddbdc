package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.KeySet;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.ReadView;

import java.util.List;

/// Reads the values that a command will need once it has begun to write, when it may no longer
/// fail. The command's work limits bound them.
record NeededValues(ReadView view) {
    /// @throws ValueUnavailableException if one cannot be read
    void load(List<Operation> path) {
        var deleted = new KeySet(List.of());
        for (var operation : path) {
            switch (operation) {
                case Put(var key, var value, _, var previous) when value == null || previous -> {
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
