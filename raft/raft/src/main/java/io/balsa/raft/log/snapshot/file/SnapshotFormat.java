package io.balsa.raft.log.snapshot.file;

import io.balsa.raft.log.snapshot.CorruptSnapshotException;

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
}
