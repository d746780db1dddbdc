package io.balsa.kv.store.model;

import java.util.List;

/// The changes of one revision, in the order of the operations. Each key occurs once. The keys of a
/// deleted range are in key order.
///
/// @param list a [PagedChanges] if the revision [#isLarge]
public record RevisionChanges(long revision, List<KeyChange> list) {
    /// A revision whose keys have more bytes is large, and so is one with very many changes.
    public static final long KEY_BYTES_MAX = 1 << 20;

    /// Whether its changes are too many for memory, and are read from the disk as they are used.
    public boolean isLarge() {
        return list instanceof PagedChanges;
    }

    /// The same changes without the previous key-values.
    public RevisionChanges withoutPrevious() {
        return new RevisionChanges(
                revision,
                list instanceof PagedChanges paged
                        ? paged.mapPages(RevisionChanges::withoutPrevious)
                        : withoutPrevious(list));
    }

    private static List<KeyChange> withoutPrevious(List<KeyChange> changes) {
        return changes.stream().map(change -> new KeyChange(change.keyValue(), null)).toList();
    }
}
