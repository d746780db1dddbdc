package io.balsa.raft.log.snapshot.file;

import static io.balsa.raft.log.snapshot.file.SnapshotFormat.corruption;

import io.balsa.raft.log.disk.DiskFile;

import java.io.IOException;
import java.nio.ByteBuffer;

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
