package io.balsa.server.kernel.codec;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Converts between protobuf's and the store's byte strings. Both are immutable, so they share
/// their memory.
public final class ByteStrings {
    private ByteStrings() {}

    public static Bytes bytes(ByteString string) {
        if (string.isEmpty()) {
            return Bytes.EMPTY;
        }
        var capture = new ArrayCapture();
        try {
            UnsafeByteOperations.unsafeWriteTo(string, capture);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var whole = capture.whole;
        return Bytes.owning(
                whole != null && whole.length == string.size() ? whole : string.toByteArray());
    }

    public static ByteString string(Bytes bytes) {
        return bytes.isEmpty() ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes.array());
    }

    /// Captures the backing array of a byte string, if it consists of exactly one whole array.
    private static final class ArrayCapture extends ByteOutput {
        byte @Nullable [] whole;

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            whole = offset == 0 && length == value.length ? value : null;
        }

        @Override
        public void write(byte value) {}

        @Override
        public void write(byte[] value, int offset, int length) {}

        @Override
        public void write(ByteBuffer value) {}

        @Override
        public void writeLazy(ByteBuffer value) {}
    }
}
