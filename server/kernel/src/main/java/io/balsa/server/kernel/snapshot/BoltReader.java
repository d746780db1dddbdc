package io.balsa.server.kernel.snapshot;

import static io.balsa.server.kernel.snapshot.BoltFormat.BRANCH;
import static io.balsa.server.kernel.snapshot.BoltFormat.BUCKET_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.HEADER_BYTES;
import static io.balsa.server.kernel.snapshot.BoltFormat.IS_BUCKET;
import static io.balsa.server.kernel.snapshot.BoltFormat.LEAF;
import static io.balsa.server.kernel.snapshot.BoltFormat.META_BYTES;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.DiskFile;
import io.balsa.server.kernel.snapshot.BoltWriter.EntryConsumer;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Reads a file in [BoltFormat]. Whatever the file contains, a read terminates and uses no more
/// memory than the file's size.
final class BoltReader implements Closeable {
    private static final int SMALLEST_PAGE = 1 << 10;
    private static final int LARGEST_PAGE = 1 << 16;

    /// Deeper than any valid tree, even with only two entries per page.
    private static final int DEPTH_MAX = 64;

    private final DiskFile file;
    private final long fileBytes;
    private final Meta meta;
    private long readBytes;

    /// @param root the page that lists the buckets
    private record Meta(int pageBytes, long root, long pages, long transaction) {}

    /// @throws IOException if it is not a bbolt file
    BoltReader(DiskFile file) throws IOException {
        this.file = file;
        this.fileBytes = file.size();
        this.meta = newestMeta();
    }

    /// The newer of the two meta pages that is intact.
    private Meta newestMeta() throws IOException {
        var newest = meta(0);
        for (var bytes = SMALLEST_PAGE; bytes <= LARGEST_PAGE; bytes *= 2) {
            var other = meta(bytes);
            if (other != null
                    && other.pageBytes == bytes
                    && (newest == null || other.transaction > newest.transaction)) {
                newest = other;
            }
        }
        if (newest == null) {
            throw new IOException("it is not an etcd or Balsa snapshot, or its header is corrupt");
        }
        if (newest.pages > fileBytes / newest.pageBytes) {
            throw corrupt("it was truncated");
        }
        return newest;
    }

    private @Nullable Meta meta(long position) throws IOException {
        if (position + HEADER_BYTES + META_BYTES + Long.BYTES > fileBytes) {
            return null;
        }
        var bytes = read(position + HEADER_BYTES, META_BYTES + Long.BYTES);
        var pageBytes = bytes.getInt(8);
        var isValid =
                bytes.getInt(0) == BoltFormat.MAGIC
                        && bytes.getInt(4) == BoltFormat.VERSION
                        && bytes.getLong(META_BYTES) == BoltFormat.checksum(bytes, 0, META_BYTES)
                        && pageBytes >= SMALLEST_PAGE
                        && pageBytes <= LARGEST_PAGE;
        return isValid
                ? new Meta(pageBytes, bytes.getLong(16), bytes.getLong(40), bytes.getLong(48))
                : null;
    }

    /// Passes the entries of a bucket to `consumer` in key order. A missing bucket is empty.
    void forEach(String bucket, EntryConsumer consumer) throws IOException {
        var name = bucket.getBytes(UTF_8);
        readBytes = 0;
        new Walk(
                        (key, value) -> {
                            if (Arrays.equals(key, name)) {
                                walk(value, consumer);
                            }
                        },
                        IS_BUCKET)
                .tree(meta.root, 0);
    }

    /// The fraction of the file that the current [#forEach] has read, from 0 to 1.
    double partRead() {
        return Math.min(1, (double) readBytes / fileBytes);
    }

    private void walk(byte[] bucket, EntryConsumer consumer) throws IOException {
        if (bucket.length < BUCKET_BYTES) {
            throw corrupt("a bucket has no root");
        }
        var bytes = BoltFormat.buffer(bucket.length).put(bucket).clear();
        var root = bytes.getLong(0);
        var walk = new Walk(consumer, 0);
        if (root == 0) {
            walk.page(bytes.position(BUCKET_BYTES).slice().order(bytes.order()), 0);
        } else {
            walk.tree(root, 0);
        }
    }

    /// Traverses a tree.
    private final class Walk {
        private final EntryConsumer consumer;
        private final int kind;
        private long bytesLeft = fileBytes;

        /// @param kind the only kind of entry to visit
        Walk(EntryConsumer consumer, int kind) {
            this.consumer = consumer;
            this.kind = kind;
        }

        void tree(long page, int depth) throws IOException {
            var position =
                    Math.multiplyHigh(page, meta.pageBytes) == 0 ? page * meta.pageBytes : -1;
            if (depth > DEPTH_MAX || position <= 0 || position > fileBytes - meta.pageBytes) {
                throw corrupt("there is no page " + page);
            }
            var overflow = Integer.toUnsignedLong(read(position, HEADER_BYTES).getInt(12));
            var bytes = (overflow + 1) * meta.pageBytes;
            bytesLeft -= bytes;
            if (bytesLeft < 0 || bytes > fileBytes - position || bytes > Integer.MAX_VALUE) {
                throw corrupt("page %d is too long".formatted(page));
            }
            readBytes += bytes;
            page(read(position, (int) bytes), depth);
        }

        void page(ByteBuffer page, int depth) throws IOException {
            if (page.capacity() < HEADER_BYTES) {
                throw corrupt("a page is truncated");
            }
            var pageKind = page.getShort(8);
            var count = Short.toUnsignedInt(page.getShort(10));
            if ((pageKind != BRANCH && pageKind != LEAF)
                    || HEADER_BYTES + count * ELEMENT_BYTES > page.capacity()) {
                throw corrupt("a page is neither a branch nor a leaf");
            }
            var remaining = page.capacity();
            for (var i = 0; i < count; i++) {
                var at = HEADER_BYTES + i * ELEMENT_BYTES;
                if (pageKind == BRANCH) {
                    tree(page.getLong(at + 8), depth + 1);
                } else if (page.getInt(at) == kind) {
                    var key = at + Integer.toUnsignedLong(page.getInt(at + 4));
                    var keyBytes = page.getInt(at + 8);
                    var name = bytes(page, key, keyBytes);
                    var value = bytes(page, key + keyBytes, page.getInt(at + 12));
                    if ((long) name.length + value.length > remaining) {
                        throw corrupt("the entries of a page overlap");
                    }
                    remaining -= name.length + value.length;
                    consumer.take(name, value);
                }
            }
        }

        private byte[] bytes(ByteBuffer page, long from, int count) throws IOException {
            if (count < 0 || from < 0 || from > page.capacity() - (long) count) {
                throw corrupt("an entry is longer than its page");
            }
            var bytes = new byte[count];
            page.get((int) from, bytes);
            return bytes;
        }
    }

    private ByteBuffer read(long position, int count) throws IOException {
        var bytes = BoltFormat.buffer(count);
        file.read(position, bytes);
        if (bytes.hasRemaining()) {
            throw corrupt("it is truncated");
        }
        return bytes.clear();
    }

    static IOException corrupt(String what) {
        return new IOException("it is corrupt: " + what);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
