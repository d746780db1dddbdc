package io.balsa.server.kernel.snapshot;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;

/// The file format of bbolt, the database in which etcd keeps its data.
///
/// A file consists of pages. Pages 0 and 1 are two versions of the metadata: the root page and the
/// page count. The root lists the buckets. Each bucket is a B+ tree: branches hold the first key of
/// each child page, and leaves hold keys and values. Numbers are little-endian.
///
///     page     id u64, kind u16, element count u16, overflow pages u32, elements, bytes
///     branch   key offset u32, key size u32, page u64
///     leaf     kind u32 (1 for a bucket), key offset u32, key size u32, value size u32
///     bucket   root page u64, sequence u64; if the root is 0, an inline page follows
///     meta     magic u32, version u32, page size u32, flags u32, root bucket, freelist page
///              u64, page count u64, transaction u64, FNV-1a of the preceding fields u64
///
/// Offsets are relative to their element. A value follows its key.
final class BoltFormat {
    static final int PAGE_BYTES = 4_096;
    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BUCKET_BYTES = 16;

    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREE_LIST = 0x10;

    /// The kind of an element that is a bucket.
    static final int IS_BUCKET = 1;

    static final int MAGIC = 0xED0CDAED;
    static final int VERSION = 2;

    /// The part of the metadata that its checksum covers.
    static final int META_BYTES = 56;

    private BoltFormat() {}

    static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(LITTLE_ENDIAN);
    }

    /// The 64-bit FNV-1a hash of `count` bytes starting at `from`.
    static long checksum(ByteBuffer bytes, int from, int count) {
        var hash = 0xcbf29ce484222325L;
        for (var i = from; i < from + count; i++) {
            hash = (hash ^ Byte.toUnsignedLong(bytes.get(i))) * 0x100000001b3L;
        }
        return hash;
    }
}
