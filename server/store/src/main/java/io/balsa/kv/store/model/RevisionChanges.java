package io.balsa.kv.store.model;

import org.jspecify.annotations.Nullable;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/// The changes of one revision, in the order of the operations. The keys of a deleted range are in
/// key order. A key is put at most once, but may also be deleted.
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

    /// The change that a revision made to one key.
    ///
    /// @param keyValue the key after the revision. For a deletion, `modRevision` is the revision of
    ///   the deletion and the version is 0
    /// @param previous the key before the revision; null if it did not exist or has been compacted
    public record KeyChange(KeyValue keyValue, @Nullable KeyValue previous) {
        public boolean isDelete() {
            return keyValue.version() == 0;
        }

        public Bytes key() {
            return keyValue.key();
        }
    }

    /// The changes of a large revision, of which only one page is in memory at a time. Any access
    /// may block on the disk and throw a [ValueUnavailableException], and needs a pin that is older
    /// than the list. Not thread-safe: give each reader a [#copy].
    public static final class PagedChanges extends AbstractList<KeyChange> implements RandomAccess {
        private final int[] starts;
        private final IntFunction<List<KeyChange>> pages;

        private List<KeyChange> page = List.of();
        private int pageStart;

        /// @param starts the index of the first change of each page, and then the size. No page is
        ///   empty
        /// @param pages reads a page, on any thread
        public PagedChanges(int[] starts, IntFunction<List<KeyChange>> pages) {
            this.starts = starts;
            this.pages = pages;
        }

        @Override
        public KeyChange get(int index) {
            if (index < pageStart || index >= pageStart + page.size()) {
                var found = Arrays.binarySearch(starts, Objects.checkIndex(index, size()));
                var number = found >= 0 ? found : -found - 2;
                page = pages.apply(number);
                pageStart = starts[number];
            }
            return page.get(index - pageStart);
        }

        @Override
        public int size() {
            return starts[starts.length - 1];
        }

        /// The same list for another reader. Cheap and thread-safe.
        public PagedChanges copy() {
            return new PagedChanges(starts, pages);
        }

        PagedChanges mapPages(UnaryOperator<List<KeyChange>> function) {
            return new PagedChanges(starts, number -> function.apply(pages.apply(number)));
        }
    }
}
