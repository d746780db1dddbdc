package io.balsa.server.kernel.snapshot;

import static io.balsa.server.kernel.snapshot.BoltFormat.BRANCH;
import static io.balsa.server.kernel.snapshot.BoltFormat.BUCKET_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.FREE_LIST;
import static io.balsa.server.kernel.snapshot.BoltFormat.HEADER_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.IS_BUCKET;
import static io.balsa.server.kernel.snapshot.BoltFormat.LEAF;
import static io.balsa.server.kernel.snapshot.BoltFormat.META;
import static io.balsa.server.kernel.snapshot.BoltFormat.META_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.PAGE_BYTES;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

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

        /// Receives an entry whose value is expensive to get, and not needed to count pages.
        default void take(byte[] key, int valueBytes, Supplier<byte[]> value) throws IOException {
            take(key, value.get());
        }
    }

    BoltWriter(SortedMap<String, Bucket> buckets) throws IOException {
        this.buckets = buckets;
        var count = new Pass(null);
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
        roots.forEach((name, page) -> {
            var bucket = BoltFormat.buffer(BUCKET_BYTES).putLong(page);
            root.add(new Element(Bytes.of(name), BUCKET_BYTES, bucket::array, 0, IS_BUCKET));
        });
        out.write(root.encoded(ROOT_PAGE));
        var pass = new Pass(out);
        for (var bucket : buckets.entrySet()) {
            if (pass.write(bucket.getValue()) != requireNonNull(roots.get(bucket.getKey()))) {
                throw new IOException("the content changed while it was being written");
            }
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
    private record Element(Bytes key, int valueBytes, Supplier<byte[]> value, long page, int kind) {
        int bytes() {
            return ELEMENT_BYTES + key.size() + valueBytes;
        }
    }

    /// Writes the buckets one after the other.
    private static final class Pass implements EntryConsumer {
        private final @Nullable OutputStream out;
        private long pages = ROOT_PAGE + 1;

        /// The page that is being filled on each level, the leaf first.
        private final List<Page> levels = new ArrayList<>();

        /// @param out null to count the pages only
        Pass(@Nullable OutputStream out) {
            this.out = out;
        }

        /// Returns the page of its root.
        long write(Bucket bucket) throws IOException {
            levels.clear();
            levels.add(new Page(LEAF));
            bucket.forEach(this);
            for (var level = 1; level < levels.size(); level++) {
                add(write(levels.get(level - 1)), level);
            }
            return write(levels.getLast()).page;
        }

        @Override
        public void take(byte[] key, byte[] value) throws IOException {
            take(key, value.length, () -> value);
        }

        @Override
        public void take(byte[] key, int valueBytes, Supplier<byte[]> value) throws IOException {
            add(new Element(Bytes.owning(key), valueBytes, value, 0, 0), 0);
        }

        private void add(Element element, int level) throws IOException {
            if (level == levels.size()) {
                levels.add(new Page(BRANCH));
            }
            var page = levels.get(level);
            if (!page.hasCapacityFor(element)) {
                add(write(page), level + 1);
            }
            page.add(element);
        }

        /// Returns the element for the level above, and leaves the page empty.
        private Element write(Page page) throws IOException {
            var at = pages;
            var first = page.elements.isEmpty() ? Bytes.EMPTY : page.elements.getFirst().key;
            pages += page.count();
            if (out != null) {
                out.write(page.encoded(at));
            }
            page.clear();
            return new Element(first, 0, Bytes.EMPTY::array, at, 0);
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

        /// Itself and its overflow pages.
        int count() {
            return Math.ceilDiv(bytes, PAGE_BYTES);
        }

        byte[] encoded(long id) {
            var count = count();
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
                    page.putInt(element.key.size()).putInt(element.valueBytes);
                }
                page.put(key, element.key.array());
                var value = element.value.get();
                if (value.length != element.valueBytes) {
                    throw new IllegalStateException("a value does not have its announced size");
                }
                page.put(key + element.key.size(), value);
                key += element.key.size() + element.valueBytes;
            }
            return encoded;
        }
    }
}
