package io.balsa.server.service.backup.snapshot;

import static io.balsa.server.service.backup.snapshot.BoltFormat.BRANCH;
import static io.balsa.server.service.backup.snapshot.BoltFormat.BUCKET_BYTES;
import static io.balsa.server.service.backup.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.balsa.server.service.backup.snapshot.BoltFormat.FREE_LIST;
import static io.balsa.server.service.backup.snapshot.BoltFormat.HEADER_BYTES;
import static io.balsa.server.service.backup.snapshot.BoltFormat.IS_BUCKET;
import static io.balsa.server.service.backup.snapshot.BoltFormat.LEAF;
import static io.balsa.server.service.backup.snapshot.BoltFormat.META;
import static io.balsa.server.service.backup.snapshot.BoltFormat.META_BYTES;
import static io.balsa.server.service.backup.snapshot.BoltFormat.PAGE_BYTES;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.kv.store.model.Bytes;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Writes a file in [BoltFormat] sequentially.
///
/// The first pages point to later ones, so all buckets are traversed twice: once to count the pages
/// and once to write them. They must yield the same entries both times. Only one page per tree
/// level is in memory.
final class BoltWriter {
    private static final int FREE_LIST_PAGE = 2;
    private static final int ROOT_PAGE = 3;

    private final SortedMap<String, Bucket> buckets;
    private final SortedMap<String, Long> roots = new TreeMap<>();
    private final long pages;

    /// The entries of a bucket.
    @FunctionalInterface
    interface Bucket {
        /// Passes all entries to `consumer`, in the order of their keys.
        void forEach(EntryConsumer consumer) throws IOException;
    }

    /// Receives an entry.
    @FunctionalInterface
    interface EntryConsumer {
        void take(byte[] key, byte[] value) throws IOException;
    }

    BoltWriter(SortedMap<String, Bucket> buckets) throws IOException {
        this.buckets = buckets;
        var count = new Pass(OutputStream.nullOutputStream());
        for (var bucket : buckets.entrySet()) {
            roots.put(bucket.getKey(), count.write(bucket.getValue()));
        }
        this.pages = count.pages;
    }

    /// The size of the file.
    long bytes() {
        return pages * PAGE_BYTES;
    }

    void writeTo(OutputStream out) throws IOException {
        out.write(meta(0));
        out.write(meta(1));
        out.write(new Page(FREE_LIST).encoded(FREE_LIST_PAGE));
        var root = new Page(LEAF);
        roots.forEach((name, page) ->
                root.add(
                        new Element(
                                Bytes.of(name),
                                Bytes.copyOf(BoltFormat.buffer(BUCKET_BYTES).putLong(page).clear()),
                                IS_BUCKET)));
        out.write(root.encoded(ROOT_PAGE));
        var pass = new Pass(out);
        for (var bucket : buckets.values()) {
            pass.write(bucket);
        }
    }

    private byte[] meta(int version) {
        var bytes = new byte[PAGE_BYTES];
        var page = ByteBuffer.wrap(bytes).order(LITTLE_ENDIAN);
        page.putLong(version).putShort((short) META).position(HEADER_BYTES);
        page.putInt(BoltFormat.MAGIC).putInt(BoltFormat.VERSION).putInt(PAGE_BYTES).putInt(0);
        page.putLong(ROOT_PAGE).putLong(0).putLong(FREE_LIST_PAGE).putLong(pages).putLong(version);
        page.putLong(BoltFormat.checksum(page, HEADER_BYTES, META_BYTES));
        return bytes;
    }

    /// @param page the child page, in a branch
    /// @param kind the element's flags, in a leaf
    private record Element(Bytes key, Bytes value, long page, int kind) {
        Element(Bytes key, Bytes value, int kind) {
            this(key, value, 0, kind);
        }

        int bytes() {
            return ELEMENT_BYTES + key.size() + value.size();
        }
    }

    /// Writes the buckets one after the other.
    private static final class Pass {
        private final OutputStream out;
        private long pages = ROOT_PAGE + 1;

        Pass(OutputStream out) {
            this.out = out;
        }

        /// Returns the page of its root.
        long write(Bucket bucket) throws IOException {
            var levels = new ArrayList<>(List.of(new Page(LEAF)));
            bucket.forEach((key, value) ->
                    add(new Element(Bytes.owning(key), Bytes.owning(value), 0), levels, 0));
            for (var level = 1; level < levels.size(); level++) {
                add(write(levels.get(level - 1)), levels, level);
            }
            return write(levels.getLast()).page;
        }

        /// @param levels the page that is being filled on each level, the leaf first
        private void add(Element element, List<Page> levels, int level) throws IOException {
            if (level == levels.size()) {
                levels.add(new Page(BRANCH));
            }
            var page = levels.get(level);
            if (!page.hasCapacityFor(element)) {
                add(write(page), levels, level + 1);
            }
            page.add(element);
        }

        /// Returns the element for the level above, and leaves the page empty.
        private Element write(Page page) throws IOException {
            var at = pages;
            var first = page.elements.isEmpty() ? Bytes.EMPTY : page.elements.getFirst().key;
            var bytes = page.encoded(at);
            pages += bytes.length / PAGE_BYTES;
            out.write(bytes);
            page.clear();
            return new Element(first, Bytes.EMPTY, at, 0);
        }
    }

    /// A page that is being filled. An oversized element extends it with overflow pages.
    private static final class Page {
        private final int kind;
        private final List<Element> elements = new ArrayList<>();
        private int bytes = HEADER_BYTES;

        Page(int kind) {
            this.kind = kind;
        }

        /// A branch always takes two elements, however long their keys, or the tree would never
        /// converge to a root.
        boolean hasCapacityFor(Element element) {
            return elements.size() < (kind == BRANCH ? 2 : 1)
                    || bytes + element.bytes() <= PAGE_BYTES;
        }

        void add(Element element) {
            elements.add(element);
            bytes += element.bytes();
        }

        void clear() {
            elements.clear();
            bytes = HEADER_BYTES;
        }

        byte[] encoded(long id) {
            var count = (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
            var encoded = new byte[count * PAGE_BYTES];
            var page = ByteBuffer.wrap(encoded).order(LITTLE_ENDIAN);
            page.putLong(id).putShort((short) kind).putShort((short) elements.size());
            page.putInt(count - 1);
            var key = HEADER_BYTES + ELEMENT_BYTES * elements.size();
            for (var element : elements) {
                var position = key - page.position();
                if (kind == BRANCH) {
                    page.putInt(position).putInt(element.key.size()).putLong(element.page);
                } else {
                    page.putInt(element.kind).putInt(position);
                    page.putInt(element.key.size()).putInt(element.value.size());
                }
                page.put(key, element.key.array());
                page.put(key + element.key.size(), element.value.array());
                key += element.key.size() + element.value.size();
            }
            return encoded;
        }
    }
}
