package io.balsa.kv.store.storage;

import io.balsa.kv.store.model.KeyRange;

/// The latest pairs at some moment, from which `HistoricalKeyValues` computes earlier states.
public interface LatestKeyValues extends OrderedKeyValues {
    /// The number of keys in a range that were not written after `revision`. Cheap if few were.
    long countUntil(long revision, KeyRange keys);
}
