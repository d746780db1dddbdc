package io.balsa.kv.store.files;

import static io.balsa.kv.store.files.ChangeFormat.HEADER_BYTES;
import static io.balsa.kv.store.model.VersionFormat.readCount;
import static io.balsa.kv.store.model.VersionFormat.readNumber;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.VersionFormat;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/// A cursor over consecutive records in [ChangeFormat]. It verifies whatever it returns.
final class ChangeReader {
    private final ByteBuffer bytes;
    private final long position;

    // The current record.
    private int start;
    private int end;
    private int flags;
    private long revision;
    private int subRevision;
    private int valueSize;
    private int valueChecksum;
    private int keyPosition;

    /// @param bytes starts with a record
    /// @param position the [FileName#place] of that record
    ChangeReader(ByteBuffer bytes, long position) {
        this.position = position;
        this.bytes = bytes;
    }

    /// Moves to the next record. Returns false at the end.
    ///
    /// @throws IOException if the record is corrupt or incomplete
    boolean next() throws IOException {
        if (end == bytes.limit()) {
            return false;
        }
        if (!nextIfComplete()) {
            throw new CorruptFileException("a record is incomplete");
        }
        return true;
    }

    /// Moves to the next record, unless it extends beyond the buffer.
    ///
    /// @throws IOException if the record is corrupt
    boolean nextIfComplete() throws IOException {
        var available = bytes.limit() - end - HEADER_BYTES;
        if (available <= 0 || bytes.getInt(end) > available) {
            return false;
        }
        var length = bytes.getInt(end);
        if (length <= 0
                || bytes.getInt(end + Integer.BYTES)
                        != ChangeFormat.checksumOfMetadata(bytes, end, length, position + end)) {
            throw new CorruptFileException("checksum mismatch in a record");
        }
        try {
            flags = bytes.position(end + HEADER_BYTES).get();
            revision = readNumber(bytes);
            subRevision = readCount(bytes);
            valueSize = readCount(bytes);
            valueChecksum = bytes.getInt();
            keyPosition = bytes.position();
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            throw new CorruptFileException("a record is malformed", malformed);
        }
        if ((flags & ~ChangeFormat.FLAGS) != 0) {
            throw new IOException("a record has an unknown flag: use a newer version of Balsa");
        } else if (valueSize > available - length) {
            return false;
        }
        start = end;
        end += HEADER_BYTES + length + valueSize;
        return true;
    }

    /// A cursor before the first of the same records.
    ChangeReader rewound() {
        return new ChangeReader(bytes, position);
    }

    /// The bytes of all records.
    int size() {
        return bytes.limit();
    }

    long revision() {
        return revision;
    }

    int subRevision() {
        return subRevision;
    }

    /// Whether its value is the one that the index describes.
    boolean hasValueOf(KeyValue keyValue) {
        return valueSize == keyValue.valueSize()
                && (keyValue.valueChecksum() == 0 || keyValue.valueChecksum() == valueChecksum);
    }

    boolean isPut() {
        return (flags & ChangeFormat.IS_PUT) != 0;
    }

    /// Whether this is the last change of its revision.
    boolean isLast() {
        return (flags & ChangeFormat.IS_LAST) != 0;
    }

    /// Whether it stands for lost changes, up to [#after].
    boolean isGap() {
        return (flags & ChangeFormat.IS_GAP) != 0;
    }

    ValueAddress address() {
        return new ValueAddress(revision, subRevision);
    }

    /// The first address that the next record can have.
    ValueAddress after() {
        if (isGap()) {
            return new ValueAddress(readNumber(bytes.position(keyPosition)), readCount(bytes));
        }
        return isLast() ? ValueAddress.startOf(revision + 1) : address().next();
    }

    int recordBytes() {
        return end - start;
    }

    /// The bytes of the whole record.
    ByteBuffer record() throws IOException {
        verifyValue();
        return bytes.slice(start, end - start);
    }

    Bytes value() throws IOException {
        verifyValue();
        return Bytes.copyOf(bytes.slice(end - valueSize, valueSize));
    }

    void writeValueTo(ByteBuffer target) throws IOException {
        verifyValue();
        target.put(target.position(), bytes, end - valueSize, valueSize)
                .position(target.position() + valueSize);
    }

    boolean hasIntactValue() {
        return ChangeFormat.checksum(bytes, end - valueSize, valueSize) == valueChecksum;
    }

    void verifyValue() throws IOException {
        if (!hasIntactValue()) {
            throw new CorruptFileException("checksum mismatch in a value of revision " + revision);
        }
    }

    /// The change, with key-values that refer to `values`.
    KeyChange change(ValueSource values) {
        var keyBytes = new byte[readCount(bytes.position(keyPosition))];
        bytes.get(keyBytes);
        var key = Bytes.owning(keyBytes);
        var keyValue =
                isPut()
                        ? VersionFormat.get(bytes, key, revision, values, valueChecksum)
                        : KeyValue.deleted(key, revision);
        var hasPrevious = (flags & ChangeFormat.HAS_PREVIOUS) != 0;
        return new KeyChange(
                keyValue, hasPrevious ? VersionFormat.get(bytes, key, revision, values, 0) : null);
    }
}
