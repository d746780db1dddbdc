package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.Bytes;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Reads big-endian numbers and bytes from a stream. Startup reads millions of them, and the JDK's
/// streams are slower because they lock and read byte by byte.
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

    /// Whether the stream is exhausted.
    boolean isAtEnd() throws IOException {
        return next == end && !fill(1);
    }

    /// Buffers at least `count` bytes. Returns false if the stream ends first.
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

    /// Consumes `count` bytes and returns their position in the buffer.
    private int take(int count) throws IOException {
        if (end - next < count && !fill(count)) {
            throw new EOFException("the snapshot is truncated");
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

    byte readByte() throws IOException {
        return buffer[take(1)];
    }

    int readInt() throws IOException {
        return (int) INT.get(buffer, take(Integer.BYTES));
    }

    long readLong() throws IOException {
        return (long) LONG.get(buffer, take(Long.BYTES));
    }

    /// Reads a count of elements or bytes.
    int readCount() throws IOException {
        var count = readInt();
        if (count < 0) {
            throw new IOException("the snapshot contains a negative count");
        }
        return count;
    }

    /// Reads length-prefixed bytes.
    Bytes readBytes() throws IOException {
        var length = readCount();
        if (length == 0) {
            return Bytes.EMPTY;
        }
        if (length <= buffer.length) {
            var position = take(length);
            return Bytes.owning(Arrays.copyOfRange(buffer, position, position + length));
        }
        var bytes = readNBytes(length); // Allocates no more than the stream holds.
        if (bytes.length < length) {
            throw new EOFException("the snapshot is truncated inside a key or value");
        }
        return Bytes.owning(bytes);
    }
}
