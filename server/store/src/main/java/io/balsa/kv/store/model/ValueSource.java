package io.balsa.kv.store.model;

/// Where the values of key-values are stored. Thread-safe.
public interface ValueSource {
    /// Reads the value that `keyValue` refers to. Blocks.
    ///
    /// @throws ValueUnavailableException if it cannot be read
    Bytes read(KeyValue keyValue);

    /// Called when a value was read for a response, and is likely to be wanted again.
    default void onLoad(KeyValue keyValue, Bytes value) {}
}
