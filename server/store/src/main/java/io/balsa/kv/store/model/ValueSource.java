package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// Where the values of key-values are stored. Thread-safe.
@FunctionalInterface
public interface ValueSource {
    /// Appends the value that `keyValue` refers to to `target`. May block.
    ///
    /// @throws ValueUnavailableException if it cannot be read
    void read(KeyValue keyValue, ByteBuffer target);

    /// Whether no member has the value anymore, so that [#read] fails on all of them.
    default boolean isLost(KeyValue keyValue) {
        return false;
    }

    /// Whether the value can be read without the disk at this instant.
    default boolean isCached(KeyValue keyValue) {
        return false;
    }

    /// The value, or null if that would need the disk. Counts as a use of the cached value.
    default @Nullable Bytes cached(KeyValue keyValue) {
        return null;
    }

    /// Called when a value was read for a response, and is likely to be wanted again.
    default void onLoad(KeyValue keyValue, Bytes value) {}
}
