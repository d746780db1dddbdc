package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SECTOR_BYTES;
import static io.balsa.raft.log.segment.LogFormat.VERSION;
import static io.balsa.raft.log.segment.LogFormat.corruption;

import io.balsa.base.DiskFile;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The first sector of a segment: its number, and what precedes it.
///
/// @param previous the checksum of the last marker in the previous segment
/// @param lastEntry the last entry of the log when the segment was created
/// @param bytes the size of the file
record SegmentHeader(long number, int previous, EntryId lastEntry, int bytes) {
    /// A sector of its own.
    static final int BYTES = SECTOR_BYTES;

    private static final long MAGIC = 0x42414C53414C4F47L; // BALSALOG

    ByteBuffer encoded() {
        var sector = ByteBuffer.allocate(BYTES);
        sector.putLong(MAGIC).putInt(VERSION).putInt(0).putLong(number);
        sector.putInt(previous).putInt(bytes);
        sector.putLong(lastEntry.term()).putLong(lastEntry.index()).clear();
        return sector.putInt(12, sum(sector));
    }

    /// Reads the header of `file`.
    ///
    /// @throws io.balsa.raft.spi.CorruptLogException when the header is corrupt
    /// @throws IOException when it has an unknown format version
    static SegmentHeader read(DiskFile file) throws IOException {
        var sector = ByteBuffer.allocate(BYTES);
        file.read(0, sector);
        if (sector.hasRemaining()) {
            throw corruption(
                    file.name(), 0, "the file is truncated to %,d bytes".formatted(file.size()));
        }
        sector.clear();
        if (sector.getLong(0) != MAGIC) {
            throw corruption(file.name(), 0, "not a log segment");
        }
        if (sector.getInt(12) != sum(sector)) {
            throw corruption(file.name(), 0, "the segment header is corrupt");
        }
        if (sector.getInt(8) != VERSION) {
            throw new IOException(
                    ("%s has format version %d, but this version of Balsa reads"
                                    + " version %d: use the version that wrote it")
                            .formatted(file.name(), sector.getInt(8), VERSION));
        }
        return new SegmentHeader(
                sector.getLong(16),
                sector.getInt(24),
                new EntryId(sector.getLong(32), sector.getLong(40)),
                sector.getInt(28));
    }

    private static int sum(ByteBuffer sector) {
        var bytes = ByteBuffer.allocate(BYTES);
        bytes.put(sector.duplicate()).putInt(12, 0);
        return LogFormat.crc(bytes.flip());
    }
}
