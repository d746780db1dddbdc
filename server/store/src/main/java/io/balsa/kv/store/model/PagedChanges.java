package io.balsa.kv.store.model;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/// The changes of a large revision, of which only one page is in memory at a time. Any access may
/// block on the disk and throw a [ValueUnavailableException], and needs a pin that is older than
/// the list. Not thread-safe: give each reader a [#copy].
public final class PagedChanges extends AbstractList<KeyChange> implements RandomAccess {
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
