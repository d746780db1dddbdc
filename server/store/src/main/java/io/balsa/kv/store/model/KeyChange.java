package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

/// The change of one key by a revision.
///
/// @param pair the key after the revision. For a deletion, `modRevision` is the revision of the
///   deletion, and the version is 0.
/// @param previous the key before the revision; null if it did not exist, or if that was compacted
public record KeyChange(KeyValue pair, @Nullable KeyValue previous) {
    public boolean isDelete() {
        return pair.version() == 0;
    }

    public Bytes key() {
        return pair.key();
    }
}
