package io.balsa.kv.store.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.Checksum;

/// An immutable byte string, ordered lexicographically as unsigned bytes.
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final char REPLACEMENT = '\uFFFD';

    private final byte[] bytes;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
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

    public int size() {
        return bytes.length;
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /// The byte at `index`, from -128 to 127.
    public byte at(int index) {
        return bytes[index];
    }

    /// A view of the bytes, without a copy.
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    /// The backing array. The caller must not modify it.
    public byte[] array() {
        return bytes;
    }

    /// A copy of the bytes.
    public byte[] toArray() {
        return bytes.clone();
    }

    /// Adds the bytes to `checksum`, without a copy.
    public void addTo(Checksum checksum) {
        checksum.update(bytes, 0, bytes.length);
    }

    /// Appends the bytes to `target`.
    public void writeTo(ByteBuffer target) {
        target.put(bytes);
    }

    /// Whether the bytes are valid UTF-8.
    public boolean isText() {
        for (var each : bytes) {
            if (each < 0) {
                return roundTrips(new String(bytes, UTF_8));
            }
        }
        return true;
    }

    /// The bytes decoded as UTF-8.
    ///
    /// @throws IllegalStateException if they are not valid UTF-8; check [#isText] first
    public String text() {
        var text = new String(bytes, UTF_8);
        if (!roundTrips(text)) {
            throw new IllegalStateException("%d bytes are not valid UTF-8".formatted(bytes.length));
        }
        return text;
    }

    /// Decoding turns invalid UTF-8 into replacement characters.
    private boolean roundTrips(String text) {
        return text.indexOf(REPLACEMENT) < 0 || Arrays.equals(text.getBytes(UTF_8), bytes);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /// For display: quoted text if printable ASCII, otherwise hexadecimal.
    @Override
    public String toString() {
        for (var each : bytes) {
            if (each < ' ' || each == '"' || each > '~') {
                return "0x" + HexFormat.of().formatHex(bytes);
            }
        }
        return '"' + text() + '"';
    }
}
