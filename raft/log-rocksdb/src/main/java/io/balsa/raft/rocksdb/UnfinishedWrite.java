package io.balsa.raft.rocksdb;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.channels.FileChannel.MapMode.READ_ONLY;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.zip.CRC32C;

/// Removes a torn write from the tail of RocksDB's write-ahead log.
///
/// Each write is fsynced before the next one begins, so only the last one can be torn: the file
/// ends early, or some of its sectors are still zero. Anything else that fails its checksum is
/// corruption. RocksDB itself cannot tell the two apart: it would either drop acknowledged writes
/// or fail to open after a power failure.
///
/// The file has blocks of 32 KiB. A record lies within one block: CRC32C (4 bytes), length (2),
/// type (1) and content. A write is one record, or several of the types first, middle and last.
final class UnfinishedWrite {
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int SECTOR_BYTES = 512;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    private static final ValueLayout.OfInt INT =
            ValueLayout.JAVA_INT_UNALIGNED.withOrder(LITTLE_ENDIAN);
    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(LITTLE_ENDIAN);

    private final String name;
    private final MemorySegment content;

    private UnfinishedWrite(String name, MemorySegment content) {
        this.name = name;
        this.content = content;
    }

    /// @param database the directory of a database that is not open
    /// @throws CorruptLogException when a write is corrupt; nothing is changed then
    static void remove(Path database) throws IOException {
        var file = newest(database);
        if (file == null) {
            throw RocksErrors.corruption("its write-ahead log is missing");
        }
        try (var channel = FileChannel.open(file, READ, WRITE)) {
            long end;
            try (var arena = Arena.ofConfined()) {
                var content = channel.map(READ_ONLY, 0, channel.size(), arena);
                end = new UnfinishedWrite(file.getFileName().toString(), content).completeBytes();
            }
            if (end < channel.size()) {
                channel.truncate(end);
                channel.force(true);
            }
        }
    }

    private static @Nullable Path newest(Path database) throws IOException {
        try (var files = Files.list(database)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
                    .max(Comparator.comparing(Path::getFileName))
                    .orElse(null);
        }
    }

    /// The end of the last complete write.
    private long completeBytes() throws CorruptLogException {
        var write = 0L;
        var offset = 0L;
        while (offset < content.byteSize()) {
            var left = BLOCK_BYTES - offset % BLOCK_BYTES;
            if (left < HEADER_BYTES) {
                offset += left; // No record begins here.
                continue;
            }
            if (!isRecord(offset)) {
                checkIsUnfinished(write, offset);
                return write;
            }
            var type = type(offset);
            offset += HEADER_BYTES + length(offset);
            if (type != FIRST && type != MIDDLE) {
                write = offset;
            }
        }
        return write;
    }

    private int length(long offset) {
        return Short.toUnsignedInt(content.get(SHORT, offset + 4));
    }

    private int type(long offset) {
        return content.get(JAVA_BYTE, offset + 6);
    }

    private boolean isRecord(long offset) {
        var bytes = bytesLeft(offset) - HEADER_BYTES;
        return bytes >= 0
                && type(offset) != 0
                && length(offset) <= bytes
                && isIntact(offset, length(offset));
    }

    /// From `offset` to the end of its block or of the file.
    private long bytesLeft(long offset) {
        return Math.min(BLOCK_BYTES - offset % BLOCK_BYTES, content.byteSize() - offset);
    }

    private boolean isIntact(long offset, long length) {
        var crc = new CRC32C();
        crc.update(content.asSlice(offset + 6, length + 1).asByteBuffer());
        var masked = Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
        return masked == content.get(INT, offset);
    }

    private void checkIsUnfinished(long write, long offset) throws CorruptLogException {
        if (isFollowed(offset) || !(endsWithin(offset) || hasEmptySector(write))) {
            throw RocksErrors.corruption(
                    "%s, offset %,d: a write is corrupt".formatted(name, offset));
        }
    }

    /// Whether another write begins after `offset`.
    private boolean isFollowed(long offset) {
        for (var next = offset + 1; next <= content.byteSize() - HEADER_BYTES; next++) {
            var type = type(next);
            if ((type == FULL || type == FIRST) && isRecord(next)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the file ends within the record at `offset`. If the record is intact except for its
    /// length, the length is corrupt.
    private boolean endsWithin(long offset) {
        var bytes = bytesLeft(offset) - HEADER_BYTES;
        var isLast = offset + bytesLeft(offset) == content.byteSize();
        return isLast && (bytes < 0 || (length(offset) > bytes && !isIntact(offset, bytes)));
    }

    private boolean hasEmptySector(long from) {
        for (var start = from; start < content.byteSize(); ) {
            var end = Math.min(start - start % SECTOR_BYTES + SECTOR_BYTES, content.byteSize());
            var sector = content.asSlice(start, end - start);
            if (sector.mismatch(ZEROS.asSlice(0, end - start)) < 0) {
                return true;
            }
            start = end;
        }
        return false;
    }

    private static final MemorySegment ZEROS = MemorySegment.ofArray(new byte[SECTOR_BYTES]);
}
