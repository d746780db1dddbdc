package io.balsa.kv.store.storage;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;

/// The latest pair of each key, in the order of the keys. Not thread-safe.
public interface OrderedStore extends LatestKeyValues {
    /// Puts `keyValue`, and replaces the pair with the same key.
    void put(KeyValue keyValue);

    /// Removes the pair with this key, if there is one.
    void remove(Bytes key);

    /// Removes all pairs of a range.
    void removeAll(KeyRange keys);

    /// The number of all pairs. Costs nothing.
    long size();

    /// Bytes of all keys and values. Costs nothing.
    long bytes();

    /// A digest of all pairs: the sum of their [StateHash]es. It is always up to date and costs
    /// nothing.
    long digest();

    /// All present pairs in ascending order of their keys. Later changes do not affect them. Cheap,
    /// and readable by any thread.
    LatestKeyValues freeze();

    /// Are the pairs in the heap? Then it costs nothing to keep one of them elsewhere, too.
    boolean isInMemory();

    /// Removes everything.
    void clear();
}
