package io.balsa.raft.log.snapshot.file;

import static io.balsa.raft.log.snapshot.file.SnapshotFormat.BLOCK_BYTES;
import static io.balsa.raft.log.snapshot.file.SnapshotFormat.CONTENT_BYTES;
import static io.balsa.raft.log.snapshot.file.SnapshotFormat.SUM_BYTES;

import io.balsa.base.GrowingFile;
import io.balsa.raft.log.snapshot.file.SnapshotFormat.SnapshotFooter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Writes content to a file in blocks, a megabyte at a time, and fsyncs the file at intervals.
final class SnapshotBlockWriter {
    /// A crash can lose this much. With fewer fsyncs, each would take long enough to stall the log
    /// on the same disk.
    static final int SYNC_BYTES = 16 << 20;

    private final GrowingFile file;
    private final int headerSum;
    private final CRC32C checksum;
    private final ByteBuffer batch =
            ByteBuffer.allocateDirect(SnapshotFormat.BATCH_BLOCKS * BLOCK_BYTES);
    private int blockStart;
    private long blocks;
    private long bytes;
    private long synced;

    /// @param blocks the number of whole blocks in the file
    /// @param checksum the checksum of their content
    SnapshotBlockWriter(GrowingFile file, int headerSum, long blocks, CRC32C checksum) {
        this.file = file;
        this.headerSum = headerSum;
        this.blocks = blocks;
        this.checksum = checksum;
        this.bytes = blocks * CONTENT_BYTES;
        this.synced = file.size();
        batch.position(SUM_BYTES);
    }

    /// The size of the content so far, including data that is still in memory.
    long bytes() {
        return bytes;
    }

    int checksum() {
        return (int) checksum.getValue();
    }

    void write(ByteBuffer content) throws IOException {
        bytes += content.remaining();
        checksum.update(content.duplicate());
        while (content.hasRemaining()) {
            var freeBytes = blockStart + BLOCK_BYTES - batch.position();
            var count = Math.min(content.remaining(), freeBytes);
            batch.put(content.slice(content.position(), count));
            content.position(content.position() + count);
            if (count == freeBytes) {
                closeBlock();
            }
        }
    }

    private void closeBlock() throws IOException {
        var start = blockStart + SUM_BYTES;
        var content = batch.slice(start, batch.position() - start);
        batch.putInt(blockStart, SnapshotFormat.blockSum(headerSum, blocks, content));
        blocks++;
        blockStart = batch.position();
        if (batch.remaining() < BLOCK_BYTES) {
            flush();
        } else {
            batch.position(blockStart + SUM_BYTES);
        }
    }

    /// Writes the complete blocks.
    private void flush() throws IOException {
        file.append(batch.clear().limit(blockStart));
        blockStart = 0;
        batch.clear().position(SUM_BYTES);
        if (file.size() - synced >= SYNC_BYTES) {
            file.sync();
            synced = file.size();
        }
    }

    /// Makes all complete blocks durable. The rest is discarded.
    void keepWholeBlocks() throws IOException {
        flush();
        file.sync();
    }

    /// Writes the rest and the footer, and makes everything durable.
    SnapshotFooter finish() throws IOException {
        if (batch.position() > blockStart + SUM_BYTES) {
            closeBlock();
        }
        flush();
        var end = new SnapshotFooter(bytes, checksum());
        file.append(end.encoded(headerSum));
        file.sync();
        return end;
    }
}
