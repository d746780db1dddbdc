package io.balsa.raft.log.snapshot;

import io.balsa.raft.data.CorruptSnapshotException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32C;

/// The content of a snapshot from front to back. The checksum of the whole is verified at the end.
final class SnapshotStream extends InputStream {
    /// Small, so that the bytes stay in the CPU cache between the file and their reader.
    private static final int BUFFER_BYTES = 1 << 16;

    private final OpenSnapshot file;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private final CRC32C checksum = new CRC32C();
    private long position;

    SnapshotStream(OpenSnapshot file) {
        this.file = file;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(buffer.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        var count = Math.min(length, buffer.remaining());
        buffer.get(target, offset, count);
        return count;
    }

    @Override
    public int available() {
        return buffer.remaining();
    }

    /// Whether there is more. The last chunk is returned only if the whole content is valid.
    private boolean fill() throws IOException {
        if (buffer.hasRemaining()) {
            return true;
        }
        var id = file.id();
        var count = (int) Math.min(buffer.capacity(), id.bytes() - position);
        buffer.clear().limit(count);
        if (count == 0) {
            return false;
        }
        file.read(position, buffer);
        if (buffer.hasRemaining()) {
            throw new CorruptSnapshotException("the snapshot %s is truncated".formatted(id));
        }
        checksum.update(buffer.flip());
        buffer.rewind();
        position += count;
        if (position == id.bytes() && (int) checksum.getValue() != id.checksum()) {
            buffer.limit(0);
            throw new CorruptSnapshotException(
                    "the snapshot %s does not match its checksum".formatted(id));
        }
        return true;
    }
}
