package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.base.DiskFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Reads a file sequentially in large chunks.
final class FileWindow {
    private static final int WINDOW_BYTES_MAX = 1 << 20;

    /// Most of a new segment is zeros. Comparing with these is fast even before the JIT warms up.
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(16 << 10).asReadOnlyBuffer();

    private final DiskFile file;
    private final int size;
    private final ByteBuffer window;
    private int start;

    FileWindow(DiskFile file, int size) {
        this.file = file;
        this.size = size;
        window = ByteBuffer.allocate(Math.min(size, WINDOW_BYTES_MAX)).limit(0);
    }

    /// The slot at `offset`. Valid until the next call.
    ByteBuffer slot(int offset) throws IOException {
        return chunk(offset, SLOT_BYTES);
    }

    /// At least one of the `bytes` at `offset`, or a whole slot.
    private ByteBuffer chunk(int offset, int bytes) throws IOException {
        if (offset < start || offset + Math.min(bytes, SLOT_BYTES) > start + window.limit()) {
            fill(offset);
        }
        var count = Math.min(bytes, start + window.limit() - offset);
        return window.slice(offset - start, count);
    }

    private void fill(int offset) throws IOException {
        window.clear().limit(Math.min(window.capacity(), size - offset));
        file.read(offset, window);
        if (window.hasRemaining()) {
            throw LogFormat.corruption(
                    file.name(), offset + window.position(), "the file is truncated");
        }
        window.flip();
        start = offset;
    }

    /// The CRC32C of the `bytes` at `offset`.
    int crc(int offset, int bytes) throws IOException {
        var crc = new CRC32C();
        for (var done = 0; done < bytes; ) {
            var chunk = chunk(offset + done, bytes - done);
            done += chunk.remaining();
            crc.update(chunk);
        }
        return (int) crc.getValue();
    }

    /// A copy of the `bytes` at `offset`.
    ByteBuffer copy(int offset, int bytes) throws IOException {
        var copy = ByteBuffer.allocate(bytes);
        while (copy.hasRemaining()) {
            copy.put(chunk(offset + copy.position(), copy.remaining()));
        }
        return copy.flip();
    }

    /// Whether the file contains only zeros from `offset` to `end`.
    boolean isEmpty(int offset, int end) throws IOException {
        return contentEnd(offset, end) == offset;
    }

    /// The end of the last slot between `offset` and `end` that is not all zero, or `offset`. Both
    /// are multiples of a slot.
    int contentEnd(int offset, int end) throws IOException {
        var content = offset;
        for (var at = offset; at < end; ) {
            var chunk = chunk(at, end - at);
            var bytes = Math.min(chunk.remaining() & -SLOT_BYTES, ZEROS.capacity());
            var nonZero = chunk.limit(bytes).mismatch(ZEROS.slice(0, bytes));
            if (nonZero < 0) {
                at += bytes;
            } else {
                at += (nonZero & -SLOT_BYTES) + SLOT_BYTES;
                content = at;
            }
        }
        return content;
    }
}
