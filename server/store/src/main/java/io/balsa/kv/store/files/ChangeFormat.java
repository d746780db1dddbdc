package io.balsa.kv.store.files;

import static io.balsa.kv.store.model.VersionFormat.putNumber;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.VersionFormat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The record of one change, in a revision file or a backup; [ChangeReader] decodes it.
///
///     record   = length of the metadata u32, its CRC-32C u32, metadata, value
///     metadata = flags u8, revision, subRevision, valueSize, CRC-32C of the value u32,
///                keySize, key, the new version if it is a put, the previous one if any
///
/// A *gap* stands for changes that are lost. In place of the key, it has the revision and the sub
/// revision after them. The checksum of the metadata is mixed with the record's place, so that
/// neither a part of a value nor another file can pass for it.
///
/// Other numbers and the versions are in [VersionFormat]. The value has a checksum of its own, so
/// that a reader can skip it, and so that a put computes only one.
final class ChangeFormat {
    static final int HEADER_BYTES = 2 * Integer.BYTES;

    static final int IS_PUT = 1;
    static final int HAS_PREVIOUS = 2;

    /// The last change of its revision.
    static final int IS_LAST = 4;

    static final int IS_GAP = 8;
    static final int FLAGS = IS_PUT | HAS_PREVIOUS | IS_LAST | IS_GAP;

    /// Enough of a record to tell its size.
    static final int PREFIX_BYTES_MAX = HEADER_BYTES + 1 + 3 * VersionFormat.NUMBER_BYTES_MAX;

    static final int GAP_BYTES_MAX = 2 * PREFIX_BYTES_MAX;

    private static final int NUMBERS_BYTES_MAX = 3 * VersionFormat.BYTES_MAX;

    private ChangeFormat() {}

    static int bytesMax(KeyChange change) {
        return Math.toIntExact(HEADER_BYTES + NUMBERS_BYTES_MAX + change.keyValue().bytes());
    }

    /// @param target a heap buffer
    /// @param position the [FileName#place] of the record
    static void put(
            ByteBuffer target, long position, KeyChange change, int subRevision, boolean isLast) {
        var keyValue = change.keyValue();
        var previous = change.previous();
        putMetadata(target, position, change, subRevision, isLast, keyValue.valueSize());
        var keepsValue = previous != null && !keyValue.isLoaded();
        (keepsValue ? requireNonNull(previous) : keyValue).writeValueTo(target);
    }

    /// @param valueSize of the value that follows
    static void putMetadata(
            ByteBuffer target,
            long position,
            KeyChange change,
            int subRevision,
            boolean isLast,
            int valueSize) {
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
        putNumber(target, subRevision);
        putNumber(target, valueSize);
        target.putInt(keyValue.valueChecksum());
        putNumber(target, keyValue.key().size());
        keyValue.key().writeTo(target);
        if (!change.isDelete()) {
            VersionFormat.put(target, keyValue, keyValue.modRevision());
        }
        if (previous != null) {
            VersionFormat.put(target, previous, keyValue.modRevision());
        }
        seal(target, start, target.position() - start - HEADER_BYTES, position);
    }

    static void putGap(ByteBuffer target, long position, ValueAddress.Range gap) {
        var start = target.position();
        target.position(start + HEADER_BYTES).put((byte) IS_GAP);
        putNumber(target, gap.start().revision());
        putNumber(target, gap.start().subRevision());
        putNumber(target, 0);
        target.putInt(0);
        putNumber(target, gap.end().revision());
        putNumber(target, gap.end().subRevision());
        seal(target, start, target.position() - start - HEADER_BYTES, position);
    }

    /// Writes the header of the record at `start`, which will be at `position` in its file.
    static void seal(ByteBuffer target, int start, int length, long position) {
        target.putInt(start, length)
                .putInt(start + Integer.BYTES, checksumOfMetadata(target, start, length, position));
    }

    static int checksumOfMetadata(ByteBuffer bytes, int start, int length, long position) {
        return checksum(bytes, start + HEADER_BYTES, length) ^ (int) StateHash.mix(1, position);
    }

    /// The size of the record that `prefix` starts, if it could be one of this file; otherwise -1.
    static long bytesIfPlausible(ByteBuffer prefix, FileName file) {
        if (prefix.remaining() <= HEADER_BYTES
                || prefix.getInt(0) <= 0
                || (prefix.get(HEADER_BYTES) & 0xFF) > IS_GAP) {
            return -1;
        }
        try {
            var revision = VersionFormat.readNumber(prefix.position(HEADER_BYTES + 1));
            VersionFormat.readNumber(prefix);
            return revision < file.first() || revision > file.last()
                    ? -1
                    : (long) HEADER_BYTES + prefix.getInt(0) + VersionFormat.readCount(prefix);
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            return -1;
        }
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
