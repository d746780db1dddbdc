package io.balsa.kv.store.index;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

/// Read access to key-values in key order.
public interface OrderedKeyValues {
    @Nullable KeyValue get(Bytes key);

    /// The number of keys in a range. Cheap, however many there are.
    long count(KeyRange keys);

    /// The bytes of all keys and values in a range. Cheap, however many there are.
    long bytes(KeyRange keys);

    /// Passes the key-values in a range to `visitor` in ascending order. The visitor must not
    /// modify the store.
    void scan(KeyRange keys, Visitor visitor);

    /// Visits the key-values of a scan.
    @FunctionalInterface
    interface Visitor {
        /// Returns true to continue.
        boolean visit(KeyValue keyValue);
    }
}
