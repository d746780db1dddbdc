package io.balsa.kv.store.model;

import io.balsa.kv.store.model.KeyValue.StoredValue;
import io.balsa.kv.store.model.ValueLoading.ValueSource;

import java.nio.ByteBuffer;

/// The compact encoding of a key-value's metadata, shared by the revision files, the history and
/// checkpoints. All numbers are unsigned LEB128 varints.
///
///     version = base - modRevision, subRevision, modRevision - createRevision, version, lease,
///               valueSize
///
/// `base` is a revision that the reader knows, at or shortly after `modRevision`.
public final class VersionFormat {
    private static final int NUMBERS = 6;

    public static final int NUMBER_BYTES_MAX = 10;
    public static final int BYTES_MAX = NUMBERS * NUMBER_BYTES_MAX;

    private VersionFormat() {}

    public static void put(ByteBuffer target, KeyValue keyValue, long base) {
        putNumber(target, base - keyValue.modRevision());
        putNumber(target, keyValue.subRevision());
        putNumber(target, keyValue.modRevision() - keyValue.createRevision());
        putNumber(target, keyValue.version());
        putNumber(target, keyValue.lease());
        putNumber(target, keyValue.valueSize());
    }

    /// Decodes a key-value that refers to its value in `values`.
    ///
    /// @param checksum of the value; 0 if unknown
    public static KeyValue get(
            ByteBuffer source, Bytes key, long base, ValueSource values, int checksum) {
        var modRevision = base - readNumber(source);
        var subRevision = readCount(source);
        var createRevision = modRevision - readNumber(source);
        return new KeyValue(
                        key,
                        Bytes.EMPTY,
                        createRevision,
                        modRevision,
                        readNumber(source),
                        readNumber(source),
                        subRevision)
                .withValue(new StoredValue(values, readCount(source), checksum));
    }

    /// Moves past an encoded key-value.
    public static void skip(ByteBuffer source) {
        for (var i = 0; i < NUMBERS; i++) {
            readNumber(source);
        }
    }

    public static void putNumber(ByteBuffer target, long number) {
        var rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            target.put((byte) (rest | 0x80));
        }
        target.put((byte) rest);
    }

    public static long readNumber(ByteBuffer source) {
        var number = 0L;
        for (var shift = 0; ; shift += 7) {
            var next = source.get();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /// Decodes a size or a position.
    ///
    /// @throws IllegalArgumentException if it is out of range
    public static int readCount(ByteBuffer source) {
        var number = readNumber(source);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("a size of " + Long.toUnsignedString(number));
        }
        return (int) number;
    }
}
