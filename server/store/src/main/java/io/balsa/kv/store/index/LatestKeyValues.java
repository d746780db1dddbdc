package io.balsa.kv.store.index;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;

import java.util.function.Consumer;

/// The latest key-values at some point in time. Together with the history, they yield earlier
/// revisions.
public interface LatestKeyValues extends OrderedKeyValues {
    /// The number of keys in a range last modified at or before `revision`. Cheap if few were
    /// modified later.
    long countUntil(long revision, KeyRange keys);

    /// Passes the key-values that were modified after `revision` to `consumer`, in key order.
    void forEachChangedSince(long revision, Consumer<KeyValue> consumer);
}
