package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// The change that a revision made to one key.
///
/// @param keyValue the key after the revision. For a deletion, `modRevision` is the revision of the
///   deletion and the version is 0
/// @param previous the key before the revision; null if it did not exist or has been compacted
public record KeyChange(KeyValue keyValue, @Nullable KeyValue previous) {
    public boolean isDelete() {
        return keyValue.version() == 0;
    }

    public Bytes key() {
        return keyValue.key();
    }
}
