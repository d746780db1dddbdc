package io.balsa.raft.log.snapshot.file;

import static io.balsa.raft.log.snapshot.file.SnapshotFormat.corruption;

import io.balsa.base.DiskFile;
import io.balsa.raft.data.CorruptSnapshotException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Sizes, checksums and names that all parts of the snapshot format share.
/// docs/internals/snapshot-format.md describes the format.
final class SnapshotFormat {
    static final int VERSION = 1;

    /// A block on disk: its checksum, then its share of the content. The last one is shorter.
    static final int BLOCK_BYTES = 1 << 16;

    static final int SUM_BYTES = Integer.BYTES;

    /// The content of a full block.
    static final int CONTENT_BYTES = BLOCK_BYTES - SUM_BYTES;

    /// The number of blocks that are read and written at once.
    static final int BATCH_BLOCKS = 16;

    /// What an operator should do about corruption.
    private static final String REMEDY =
            " Keep a copy of this directory, check the disk, then remove this"
                    + " member from the cluster and add it again under a new id with an"
                    + " empty directory.";

    private SnapshotFormat() {}

    /// The checksum of a block. It includes the file and the position, so that a block from
    /// elsewhere is detected.
    static int blockSum(int headerSum, long block, ByteBuffer content) {
        var place = ByteBuffer.allocate(Integer.BYTES + Long.BYTES);
        place.putInt(headerSum).putLong(block).flip();
        var crc = new CRC32C();
        crc.update(place);
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }

    /// The size on disk of `content` bytes with their checksums.
    static long blocksBytes(long content) {
        return content + SUM_BYTES * ((content + CONTENT_BYTES - 1) / CONTENT_BYTES);
    }

    static int sum(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    static CorruptSnapshotException corruption(String file, String what) {
        return new CorruptSnapshotException("%s: %s.".formatted(file, what), REMEDY);
    }

    /// The end of a snapshot file: the size and checksum of the content.
    record SnapshotFooter(long bytes, int checksum) {
        static final int BYTES = 24;

        private static final long MAGIC = 0x42414C5341454E44L; // BALSAEND

        ByteBuffer encoded(int headerSum) {
            var end = ByteBuffer.allocate(BYTES).putLong(MAGIC).putInt(0).putInt(checksum);
            end.putLong(bytes).clear();
            return end.putInt(8, sum(end, headerSum));
        }

        /// Reads the end of `file`.
        ///
        /// @param header the file's header
        static SnapshotFooter read(DiskFile file, ByteBuffer header) throws IOException {
            var end = ByteBuffer.allocate(BYTES);
            var offset = file.size() - BYTES;
            if (offset >= header.capacity()) {
                file.read(offset, end);
            }
            if (end.hasRemaining()
                    || end.getLong(0) != MAGIC
                    || end.getInt(8) != sum(end.clear(), SnapshotHeader.sumOf(header))) {
                throw corruption(
                        file.name(), "the snapshot footer is corrupt, or the file is truncated");
            }
            var found = new SnapshotFooter(end.getLong(16), end.getInt(12));
            if (header.capacity() + SnapshotFormat.blocksBytes(found.bytes) != offset) {
                throw corruption(file.name(), "the snapshot size does not match its footer");
            }
            return found;
        }

        private static int sum(ByteBuffer end, int headerSum) {
            var bytes = ByteBuffer.allocate(BYTES).put(end.duplicate()).putInt(8, headerSum);
            return SnapshotFormat.sum(bytes.flip());
        }
    }
}
