package io.balsa.kv.store.mvcc;

import io.balsa.kv.store.model.KeyValue;

import java.util.Comparator;

/// A version of a key, and how long it was current.
///
/// @param end the revision that overwrote or deleted it; [#NO_END] for the latest version
public record KeyVersion(KeyValue keyValue, long end) {
    public static final long NO_END = Long.MAX_VALUE;

    /// By key, then by revision.
    public static final Comparator<KeyVersion> ORDER =
            Comparator.comparing((KeyVersion version) -> version.keyValue.key())
                    .thenComparingLong(version -> version.keyValue.modRevision());

    public boolean isLatest() {
        return end == NO_END;
    }

    /// The last revision that changed it, by writing or by ending it.
    public long changedAt() {
        return isLatest() ? keyValue.modRevision() : end;
    }
}
