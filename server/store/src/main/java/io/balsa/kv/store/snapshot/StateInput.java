package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.Bytes;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Reads big-endian numbers and bytes from a stream. A start reads millions of them, so this costs
/// less than the JDK's streams, which lock and read byte by byte.
final class StateInput extends InputStream {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int end;

    StateInput(InputStream in) {
        this.in = in;
    }

    /// Is there nothing more?
    boolean isAtEnd() throws IOException {
        return next == end && !fill(1);
    }

    /// Makes sure that so many bytes are in the buffer. Returns false if the stream ends before.
    private boolean fill(int count) throws IOException {
        System.arraycopy(buffer, next, buffer, 0, end - next);
        end -= next;
        next = 0;
        while (end < count) {
            var read = in.read(buffer, end, buffer.length - end);
            if (read < 0) {
                return false;
            }
            end += read;
        }
        return true;
    }

    /// The place of the next `count` bytes in the buffer.
    private int take(int count) throws IOException {
        if (end - next < count && !fill(count)) {
            throw new EOFException("the snapshot ends too early");
        }
        var position = next;
        next += count;
        return position;
    }

    @Override
    public int read() throws IOException {
        return isAtEnd() ? -1 : Byte.toUnsignedInt(buffer[next++]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        var count = Math.min(length, end - next);
        System.arraycopy(buffer, next, target, offset, count);
        next += count;
        return count;
    }

    boolean readBoolean() throws IOException {
        return buffer[take(1)] != 0;
    }

    int readInt() throws IOException {
        return (int) INT.get(buffer, take(Integer.BYTES));
    }

    long readLong() throws IOException {
        return (long) LONG.get(buffer, take(Long.BYTES));
    }

    /// A number of things, or of bytes.
    int readCount() throws IOException {
        var count = readInt();
        if (count < 0) {
            throw new IOException("the snapshot holds a negative number of things");
        }
        return count;
    }

    /// Bytes with their length in front.
    Bytes readBytes() throws IOException {
        var length = readCount();
        if (length == 0) {
            return Bytes.EMPTY;
        }
        if (length <= buffer.length) {
            var position = take(length);
            return Bytes.owning(Arrays.copyOfRange(buffer, position, position + length));
        }
        var bytes = readNBytes(length); // Takes no more memory than the stream has bytes.
        if (bytes.length < length) {
            throw new EOFException("the snapshot ends within a key or a value");
        }
        return Bytes.owning(bytes);
    }
}
