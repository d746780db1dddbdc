package io.balsa.kv.store.storage;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

/// Read access to pairs in the order of their keys.
public interface OrderedKeyValues {
    @Nullable KeyValue get(Bytes key);

    /// The number of keys in a range. Cheap, however many there are.
    long count(KeyRange keys);

    /// The bytes of all keys and values in a range. Cheap, however many there are.
    long bytes(KeyRange keys);

    /// No pair that is not in the heap has more bytes. Any thread can ask.
    default long largestKeyValueOnDisk() {
        return 0;
    }

    /// Passes the pairs of a range to `visitor` in ascending order. The visitor must not change the
    /// store.
    void scan(KeyRange keys, Visitor visitor);

    /// Receives pairs one by one.
    @FunctionalInterface
    interface Visitor {
        /// Returns true to get the next one.
        boolean visit(KeyValue keyValue);
    }
}
