package io.balsa.kv.store.storage;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;

/// A storage engine: the latest key-value of each key, in key order. Not thread-safe.
public interface OrderedStore extends LatestKeyValues {
    /// Inserts a key-value, replacing any with the same key.
    void put(KeyValue keyValue);

    /// Removes the key, if it exists.
    void remove(Bytes key);

    /// Removes all keys in a range.
    void removeAll(KeyRange keys);

    /// The number of keys. O(1).
    long size();

    /// Bytes of all keys and values. O(1).
    long bytes();

    /// A digest of all key-values: the sum of their [StateHash]es. Maintained incrementally, so
    /// O(1).
    long digest();

    /// A point-in-time view that later changes do not affect. Cheap, and readable on any thread.
    LatestKeyValues freeze();

    /// Whether the key-values are on the heap, so that a second reference to one costs no memory.
    boolean isInMemory();

    /// Removes everything.
    void clear();
}
