package io.balsa.raft.log.snapshot.file;

import static io.balsa.raft.log.snapshot.file.SnapshotFormat.BATCH_BLOCKS;
import static io.balsa.raft.log.snapshot.file.SnapshotFormat.BLOCK_BYTES;
import static io.balsa.raft.log.snapshot.file.SnapshotFormat.CONTENT_BYTES;
import static io.balsa.raft.log.snapshot.file.SnapshotFormat.SUM_BYTES;

import io.balsa.base.DiskFile;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads content from the blocks of a file, up to a megabyte at a time, and verifies each block.
final class SnapshotBlockReader {
    private final DiskFile file;
    private final int headerBytes;
    private final int headerSum;
    private final long bytes;
    private final ByteBuffer batch;
    private long firstBlock;
    private int validBlocks;

    /// @param header the file's header
    /// @param bytes the size of the content
    SnapshotBlockReader(DiskFile file, ByteBuffer header, long bytes) {
        this.file = file;
        this.headerBytes = header.capacity();
        this.headerSum = SnapshotHeader.sumOf(header);
        this.bytes = bytes;
        var size = SnapshotFormat.blocksBytes(bytes);
        batch = ByteBuffer.allocate((int) Math.min(size, (long) BATCH_BLOCKS * BLOCK_BYTES));
    }

    /// Fills `target` from `position` of the content on, until it is full or the content ends.
    ///
    /// @throws CorruptSnapshotException when a block is corrupt
    void read(long position, ByteBuffer target) throws IOException {
        var place = position;
        while (target.hasRemaining() && place < bytes) {
            var block = place / CONTENT_BYTES;
            if (block < firstBlock || block >= firstBlock + validBlocks) {
                var end = Math.min(bytes, place + target.remaining());
                load(block, (int) Math.min(BATCH_BLOCKS, (end - 1) / CONTENT_BYTES - block + 1));
                if (validBlocks == 0) {
                    throw SnapshotFormat.corruption(
                            file.name(),
                            "block %,d is corrupt (offset %,d)"
                                    .formatted(block, headerBytes + block * BLOCK_BYTES));
                }
            }
            var content = content((int) (block - firstBlock));
            var skipped = (int) (place % CONTENT_BYTES);
            var count = Math.min(target.remaining(), content.remaining() - skipped);
            target.put(content.slice(skipped, count));
            place += count;
        }
    }

    /// Reads up to `count` blocks, and stops before the first invalid one.
    private void load(long block, int count) throws IOException {
        validBlocks = 0;
        firstBlock = block;
        var end = SnapshotFormat.blocksBytes(Math.min(bytes, (block + count) * CONTENT_BYTES));
        batch.clear().limit((int) (end - block * BLOCK_BYTES));
        file.read(headerBytes + block * BLOCK_BYTES, batch);
        var length = batch.position();
        batch.limit(length);
        while (validBlocks < count && isValid(validBlocks, length)) {
            validBlocks++;
        }
    }

    private boolean isValid(int place, int length) {
        var wanted = Math.min(bytes - (firstBlock + place) * CONTENT_BYTES, CONTENT_BYTES);
        var start = place * BLOCK_BYTES;
        return start + SUM_BYTES + wanted <= length
                && batch.getInt(start)
                        == SnapshotFormat.blockSum(headerSum, firstBlock + place, content(place));
    }

    private ByteBuffer content(int place) {
        var start = place * BLOCK_BYTES;
        var end = Math.min(batch.limit(), start + BLOCK_BYTES);
        return batch.slice(start + SUM_BYTES, end - start - SUM_BYTES);
    }
}
