package io.balsa.raft.log.segment;

import io.balsa.raft.spi.CorruptLogException;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Sizes and checksums shared by all parts of the log format. docs/internals/log-format.md
/// describes the format, and proves that a torn write can be distinguished from corruption.
final class LogFormat {
    static final int VERSION = 1;

    /// A disk writes a sector completely or not at all.
    static final int SECTOR_BYTES = 512;

    /// Everything in a segment is aligned to this, so that no marker or record header spans two
    /// sectors.
    static final int SLOT_BYTES = 32;

    /// The largest payload of an entry.
    static final int PAYLOAD_BYTES_MAX = 1 << 30;

    /// What an operator should do about corruption.
    private static final String REMEDY =
            " Nothing was changed. Keep a copy of this directory, check the"
                    + " disk, then remove this member from the cluster and add it again"
                    + " under a new id with an empty directory.";

    private LogFormat() {}

    /// The size of a record with its header and padding.
    static int recordBytes(int payloadBytes) {
        return SLOT_BYTES + alignedUp(payloadBytes, SLOT_BYTES);
    }

    static int alignedUp(int value, int unit) {
        return (value + unit - 1) & -unit;
    }

    /// Combines two numbers into one, because adding a long to a checksum is as fast as adding an
    /// int.
    static long twoInts(int first, int second) {
        return (long) first << Integer.SIZE | Integer.toUnsignedLong(second);
    }

    /// The CRC32C of `bytes`. Does not move their position.
    static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    /// Adds the bytes from `start` to `end` to `crc`. Does not change the buffer.
    static void add(CRC32C crc, ByteBuffer buffer, int start, int end) {
        var position = buffer.position();
        var limit = buffer.limit();
        crc.update(buffer.limit(end).position(start)); // Avoids allocating a slice.
        buffer.limit(limit).position(position);
    }

    static CorruptLogException corruption(String file, long offset, String what) {
        return new CorruptLogException("%s, offset %,d: %s.".formatted(file, offset, what), REMEDY);
    }
}
