package io.balsa.cli.history;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.RangeQuery;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// The key-values of a range at one revision, in key order, read page by page.
final class PagedRange implements Iterator<KeyValue> {
    /// The pages grow and shrink towards this size.
    private static final long PAGE_BYTES = 1 << 20;

    private static final int PAGE_KEYS_FIRST = 16;
    private static final int PAGE_KEYS_MAX = 1_024;

    private final CommandLineClient client;
    private final Deque<KeyValue> page = new ArrayDeque<>();
    private long revision;
    private int pageKeys = PAGE_KEYS_FIRST;

    /// The keys after the page; null if there are none.
    private @Nullable KeyRange rest;

    /// Reads the first page.
    ///
    /// @param revision 0 for the latest
    PagedRange(CommandLineClient client, KeyRange keys, long revision) {
        this.client = client;
        this.revision = revision;
        read(keys);
    }

    /// The revision at which it reads.
    long revision() {
        return revision;
    }

    private void read(KeyRange keys) {
        var query = RangeQuery.of(keys).at(revision).limit(pageKeys);
        var response = client.keys("reading", all -> all.range(query));
        revision = revision == 0 ? response.origin().revision() : revision;
        page.addAll(response.keyValues());
        rest = null;
        if (response.more()) {
            rest = new KeyRange(page.getLast().key().concat(Bytes.of("\0")), keys.end());
            var bytes =
                    page.stream().mapToLong(each -> each.key().size() + each.value().size()).sum();
            pageKeys =
                    Math.clamp(
                            pageKeys * PAGE_BYTES / bytes,
                            1,
                            Math.min(2 * pageKeys, PAGE_KEYS_MAX));
        }
    }

    @Override
    public boolean hasNext() {
        if (page.isEmpty() && rest != null) {
            read(rest);
        }
        return !page.isEmpty();
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return page.removeFirst();
    }
}
