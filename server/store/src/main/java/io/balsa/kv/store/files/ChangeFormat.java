package io.balsa.kv.store.files;

import static io.balsa.kv.store.files.VersionFormat.putNumber;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.KeyChange;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The record of one change in a revision file; [ChangeReader] decodes it.
///
///     record   = length of the metadata u32, its CRC-32C u32, metadata, value
///     metadata = flags u8, revision, subRevision, valueSize, CRC-32C of the value u32,
///                keySize, key, the new version if it is a put, the previous one if any
///
/// Other numbers and the versions are in [VersionFormat]. The value has a checksum of its own, so
/// that a reader can skip it, and so that a put computes only one.
final class ChangeFormat {
    static final int HEADER_BYTES = 2 * Integer.BYTES;

    static final int IS_PUT = 1;
    static final int HAS_PREVIOUS = 2;

    /// The last change of its revision.
    static final int IS_LAST = 4;

    private static final int NUMBERS_BYTES_MAX = 3 * VersionFormat.BYTES_MAX;

    private ChangeFormat() {}

    static int bytesMax(KeyChange change) {
        return Math.toIntExact(HEADER_BYTES + NUMBERS_BYTES_MAX + change.keyValue().bytes());
    }

    /// @param target a heap buffer
    static void put(ByteBuffer target, KeyChange change, boolean isLast) {
        var keyValue = change.keyValue();
        var previous = change.previous();
        var start = target.position();
        target.position(start + HEADER_BYTES);
        target.put(
                (byte)
                        ((change.isDelete() ? 0 : IS_PUT)
                                | (previous == null ? 0 : HAS_PREVIOUS)
                                | (isLast ? IS_LAST : 0)));
        putNumber(target, keyValue.modRevision());
        putNumber(target, keyValue.subRevision());
        putNumber(target, keyValue.valueSize());
        target.putInt(keyValue.valueChecksum());
        putNumber(target, keyValue.key().size());
        keyValue.key().writeTo(target);
        if (!change.isDelete()) {
            VersionFormat.put(target, keyValue, keyValue.modRevision());
        }
        if (previous != null) {
            VersionFormat.put(target, previous, keyValue.modRevision());
        }
        var length = target.position() - start - HEADER_BYTES;
        target.putInt(start, length)
                .putInt(start + Integer.BYTES, checksum(target, start + HEADER_BYTES, length));
        var keepsValue = previous != null && !keyValue.isLoaded();
        (keepsValue ? requireNonNull(previous) : keyValue).writeValueTo(target);
    }

    /// @param bytes a heap buffer
    static int checksum(ByteBuffer bytes, int position, int length) {
        var checksum = new CRC32C();
        if (bytes.hasArray()) {
            checksum.update(bytes.array(), bytes.arrayOffset() + position, length);
        } else {
            checksum.update(bytes.slice(position, length));
        }
        return (int) checksum.getValue();
    }
}
