package io.balsa.client;

import com.google.protobuf.ByteString;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// An immutable key or value. Ordered as the cluster orders keys: lexicographically, as unsigned
/// bytes.
///
/// It shares its memory with the requests and responses that carry it. Only `copyOf`, [#toArray]
/// and the conversions from and to text copy.
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(ByteString.EMPTY);

    private final ByteString bytes;

    private Bytes(ByteString bytes) {
        this.bytes = bytes;
    }

    /// Encodes text as UTF-8.
    ///
    /// @throws IllegalArgumentException if it contains an unpaired surrogate, which UTF-8 cannot
    ///   represent
    public static Bytes of(String text) {
        for (var i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(text.codePointAt(i))) {
                    throw new IllegalArgumentException("the text contains an unpaired surrogate");
                }
                i++;
            }
        }
        return new Bytes(ByteString.copyFromUtf8(text));
    }

    /// A copy of an array.
    public static Bytes copyOf(byte[] bytes) {
        return new Bytes(ByteString.copyFrom(bytes));
    }

    /// A copy of the remaining bytes of a buffer, whose position does not change.
    public static Bytes copyOf(ByteBuffer buffer) {
        return new Bytes(ByteString.copyFrom(buffer.duplicate()));
    }

    static Bytes wrap(ByteString bytes) {
        return bytes.isEmpty() ? EMPTY : new Bytes(bytes);
    }

    ByteString toProto() {
        return bytes;
    }

    public int size() {
        return bytes.size();
    }

    public boolean isEmpty() {
        return bytes.isEmpty();
    }

    /// The byte at this index, from -128 to 127.
    public byte at(int index) {
        return bytes.byteAt(index);
    }

    public boolean startsWith(Bytes prefix) {
        return bytes.startsWith(prefix.bytes);
    }

    /// The bytes from this index on.
    public Bytes slice(int from) {
        return slice(from, size());
    }

    /// The bytes from index `from`, inclusive, to `to`, exclusive.
    public Bytes slice(int from, int to) {
        return wrap(bytes.substring(from, to));
    }

    /// These bytes, followed by `suffix`.
    public Bytes concat(Bytes suffix) {
        return wrap(bytes.concat(suffix.bytes));
    }

    /// Whether the bytes are valid UTF-8.
    public boolean isText() {
        return bytes.isValidUtf8();
    }

    /// Decodes the bytes as UTF-8.
    ///
    /// @throws IllegalStateException if they are not valid UTF-8: see [#isText]
    public String text() {
        if (!isText()) {
            throw new IllegalStateException("the bytes are not UTF-8: use toArray()");
        }
        return bytes.toStringUtf8();
    }

    /// A copy of the bytes.
    public byte[] toArray() {
        return bytes.toByteArray();
    }

    /// A read-only view of the bytes.
    public ByteBuffer buffer() {
        return bytes.asReadOnlyByteBuffer();
    }

    /// A stream of the bytes, which need not be closed.
    public InputStream newInputStream() {
        return bytes.newInput();
    }

    public void writeTo(OutputStream out) throws IOException {
        bytes.writeTo(out);
    }

    @Override
    public int compareTo(Bytes other) {
        return ByteString.unsignedLexicographicalComparator().compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes that && bytes.equals(that.bytes);
    }

    @Override
    public int hashCode() {
        return bytes.hashCode();
    }

    /// For display: the text if the bytes are valid UTF-8, otherwise `0x` and hexadecimal digits.
    @Override
    public String toString() {
        return isText() ? bytes.toStringUtf8() : "0x" + HexFormat.of().formatHex(toArray());
    }
}
