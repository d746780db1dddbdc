package io.balsa.raft.rocksdb;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.raft.spi.CorruptLogException;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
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
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(SECTOR_BYTES);

    private final String name;
    private final FileChannel channel;
    private final long size;

    /// The block that was read last, and its offset.
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);

    private long blockAt = -1;

    private UnfinishedWrite(String name, FileChannel channel) throws IOException {
        this.name = name;
        this.channel = channel;
        this.size = channel.size();
    }

    /// The bytes of the file at `offset`, which lie within one block.
    private ByteBuffer bytes(long offset, long length) throws IOException {
        var start = offset - offset % BLOCK_BYTES;
        if (start != blockAt) {
            block.clear().limit((int) Math.min(BLOCK_BYTES, size - start));
            while (block.hasRemaining()) {
                if (channel.read(block, start + block.position()) < 0) {
                    throw new EOFException(name + " was truncated while it was read");
                }
            }
            blockAt = start;
        }
        return block.slice((int) (offset - start), (int) length).order(LITTLE_ENDIAN);
    }

    /// @param database the directory of a database that is not open
    /// @throws CorruptLogException when a write is corrupt; nothing is changed then
    static void remove(Path database) throws IOException {
        var file = newest(database);
        if (file == null) {
            throw RocksErrors.corruption("its write-ahead log is missing");
        }
        try (var channel = FileChannel.open(file, READ, WRITE)) {
            var end = new UnfinishedWrite(file.getFileName().toString(), channel).completeBytes();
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
    private long completeBytes() throws IOException {
        var write = 0L;
        var offset = 0L;
        while (offset < size) {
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

    private int length(long offset) throws IOException {
        return Short.toUnsignedInt(bytes(offset + 4, 2).getShort());
    }

    private int type(long offset) throws IOException {
        return bytes(offset + 6, 1).get();
    }

    private boolean isRecord(long offset) throws IOException {
        var bytes = bytesLeft(offset) - HEADER_BYTES;
        return bytes >= 0
                && type(offset) != 0
                && length(offset) <= bytes
                && isIntact(offset, length(offset));
    }

    /// From `offset` to the end of its block or of the file.
    private long bytesLeft(long offset) {
        return Math.min(BLOCK_BYTES - offset % BLOCK_BYTES, size - offset);
    }

    private boolean isIntact(long offset, long length) throws IOException {
        var crc = new CRC32C();
        crc.update(bytes(offset + 6, length + 1));
        var masked = Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
        return masked == bytes(offset, 4).getInt();
    }

    private void checkIsUnfinished(long write, long offset) throws IOException {
        if (isFollowed(offset) || !(endsWithin(offset) || hasEmptySector(write))) {
            throw RocksErrors.corruption(
                    "%s, offset %,d: a write is corrupt".formatted(name, offset));
        }
    }

    /// Whether another write begins after `offset`.
    private boolean isFollowed(long offset) throws IOException {
        for (var next = offset + 1; next <= size - HEADER_BYTES; next++) {
            var type = type(next);
            if ((type == FULL || type == FIRST) && isRecord(next)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the file ends within the record at `offset`. If the record is intact except for its
    /// length, the length is corrupt.
    private boolean endsWithin(long offset) throws IOException {
        var bytes = bytesLeft(offset) - HEADER_BYTES;
        var isLast = offset + bytesLeft(offset) == size;
        return isLast && (bytes < 0 || (length(offset) > bytes && !isIntact(offset, bytes)));
    }

    private boolean hasEmptySector(long from) throws IOException {
        for (var start = from; start < size; ) {
            var end = Math.min(start - start % SECTOR_BYTES + SECTOR_BYTES, size);
            if (bytes(start, end - start).equals(ZEROS.slice(0, (int) (end - start)))) {
                return true;
            }
            start = end;
        }
        return false;
    }
}
