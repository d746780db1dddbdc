package io.balsa.kv.store.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.Checksum;

/// An immutable byte string, ordered lexicographically as unsigned bytes.
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final char REPLACEMENT = '\uFFFD';

    /// Fewer bytes are copied faster than they are read through a buffer.
    private static final int SHARED_BYTES_MIN = 4 << 10;

    private static final int CHECKSUM_CHUNK_BYTES = 1 << 10;

    private final byte[] bytes;

    /// Has the bytes in place of the array, from position 0: see [#sharing].
    private final @Nullable ByteBuffer shared;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
        this.shared = null;
    }

    private Bytes(ByteBuffer shared) {
        this.bytes = EMPTY.bytes;
        this.shared = shared;
    }

    /// The UTF-8 encoding of `text`.
    ///
    /// @throws IllegalArgumentException if `text` contains an unpaired surrogate, which UTF-8
    ///   cannot encode
    public static Bytes of(String text) {
        for (var i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(text.codePointAt(i))) {
                    throw new IllegalArgumentException(
                            "invalid text: unpaired surrogate at character " + (i + 1));
                }
                i++;
            }
        }
        return new Bytes(text.getBytes(UTF_8));
    }

    public static Bytes copyOf(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new Bytes(bytes.clone());
    }

    /// A copy of the remaining bytes of `buffer`. Does not move its position.
    public static Bytes copyOf(ByteBuffer buffer) {
        var copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return new Bytes(copy);
    }

    /// Takes ownership of `bytes` without copying. The caller must not modify the array afterwards.
    public static Bytes owning(byte[] bytes) {
        return new Bytes(bytes);
    }

    /// The next `size` bytes of `buffer`, which must never change. Does not move its position.
    ///
    /// Many bytes are not copied, and keep all of the buffer in memory. So this is for a value on
    /// its way to the log or to a file, and not for anything that is kept or compared.
    public static Bytes sharing(ByteBuffer buffer, int size) {
        if (size >= SHARED_BYTES_MIN) {
            return new Bytes(buffer.slice(buffer.position(), size));
        }
        var copy = new byte[size];
        buffer.get(buffer.position(), copy);
        return new Bytes(copy);
    }

    public int size() {
        return shared == null ? bytes.length : shared.limit();
    }

    public boolean isEmpty() {
        return size() == 0;
    }

    /// The byte at `index`, from -128 to 127.
    public byte at(int index) {
        return shared == null ? bytes[index] : shared.get(index);
    }

    /// A view of the bytes, without a copy.
    public ByteBuffer buffer() {
        return (shared == null ? ByteBuffer.wrap(bytes) : shared).asReadOnlyBuffer();
    }

    /// The backing array, or a copy if it is [#sharing] a buffer. The caller must not modify it.
    public byte[] array() {
        return shared == null ? bytes : toArray();
    }

    /// A copy of the bytes.
    public byte[] toArray() {
        var copy = new byte[size()];
        copyTo(0, copy, 0, copy.length);
        return copy;
    }

    /// Copies `count` bytes from index `from` on to `target`, at `offset`.
    public void copyTo(int from, byte[] target, int offset, int count) {
        if (shared == null) {
            System.arraycopy(bytes, from, target, offset, count);
        } else {
            shared.get(from, target, offset, count);
        }
    }

    /// Adds the bytes to `checksum`.
    public void addTo(Checksum checksum) {
        if (shared == null) {
            checksum.update(bytes, 0, bytes.length);
            return;
        }
        // A read-only buffer hides its array.
        var chunk = new byte[CHECKSUM_CHUNK_BYTES];
        for (var from = 0; from < size(); from += chunk.length) {
            var count = Math.min(chunk.length, size() - from);
            copyTo(from, chunk, 0, count);
            checksum.update(chunk, 0, count);
        }
    }

    /// Appends the bytes to `target`.
    public void writeTo(ByteBuffer target) {
        if (shared == null) {
            target.put(bytes);
        } else {
            target.put(shared.duplicate());
        }
    }

    /// Whether the bytes are valid UTF-8.
    public boolean isText() {
        for (var each : array()) {
            if (each < 0) {
                return roundTrips(new String(array(), UTF_8));
            }
        }
        return true;
    }

    /// The bytes decoded as UTF-8.
    ///
    /// @throws IllegalStateException if they are not valid UTF-8; check [#isText] first
    public String text() {
        var text = new String(array(), UTF_8);
        if (!roundTrips(text)) {
            throw new IllegalStateException("%d bytes are not valid UTF-8".formatted(size()));
        }
        return text;
    }

    /// Decoding turns invalid UTF-8 into replacement characters.
    private boolean roundTrips(String text) {
        return text.indexOf(REPLACEMENT) < 0 || Arrays.equals(text.getBytes(UTF_8), array());
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array(), other.array());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(array(), that.array());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(array());
    }

    /// For display: quoted text if printable ASCII, otherwise hexadecimal.
    @Override
    public String toString() {
        for (var each : array()) {
            if (each < ' ' || each == '"' || each > '~') {
                return "0x" + HexFormat.of().formatHex(array());
            }
        }
        return '"' + text() + '"';
    }
}
