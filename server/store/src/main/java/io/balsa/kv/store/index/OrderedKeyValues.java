package io.balsa.kv.store.index;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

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

    /// The latest key-values at some point in time. Together with the history, they yield earlier
    /// revisions.
    interface LatestKeyValues extends OrderedKeyValues {
        /// The number of keys in a range last modified at or before `revision`. Cheap if few were
        /// modified later.
        long countUntil(long revision, KeyRange keys);

        /// Passes the key-values that were modified after `revision` to `consumer`, in key order.
        void forEachChangedSince(long revision, Consumer<KeyValue> consumer);
    }
}
