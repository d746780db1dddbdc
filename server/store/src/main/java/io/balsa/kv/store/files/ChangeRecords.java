package io.balsa.kv.store.files;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Key-values in the records of the revision files, for a backup. They have no previous versions,
/// and a lost value has a record without its bytes. Not thread-safe.
public final class ChangeRecords {
    /// Stands in for the place of a file.
    private static final long PLACE = 0;

    private ByteBuffer buffer = ByteBuffer.allocate(1_024);

    /// Reads the value, and appends its record.
    ///
    /// @throws ValueUnavailableException if it cannot be read; nothing is appended then
    public void add(KeyValue keyValue) {
        var isLost = keyValue.isLost();
        var lacksChecksum = !isLost && keyValue.valueChecksum() == 0;
        var written = lacksChecksum ? keyValue.withSubRevision(keyValue.subRevision()) : keyValue;
        var change = new KeyChange(written, null);
        var bytes = ChangeFormat.bytesMax(change);
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(size() + Math.max(bytes, size() / 2)).put(buffer.flip());
        }
        var target = buffer.duplicate();
        ChangeFormat.putMetadata(
                target,
                PLACE + size(),
                change,
                written.subRevision(),
                false,
                isLost ? 0 : written.valueSize());
        if (!isLost) {
            written.writeValueTo(target);
        }
        buffer = target;
    }

    /// The bytes so far.
    public int size() {
        return buffer.position();
    }

    public ByteBuffer bytes() {
        return buffer.duplicate().flip();
    }

    /// Decodes [#bytes] into key-values that hold their values.
    ///
    /// @throws IOException if they are corrupt
    public static List<KeyValue> read(ByteBuffer bytes) throws IOException {
        var keyValues = new ArrayList<KeyValue>();
        var reader = new ChangeReader(bytes.slice(), PLACE);
        while (reader.next()) {
            var keyValue = reader.change(KeyValue.LOST).keyValue();
            keyValues.add(
                    reader.hasValueOf(keyValue) ? keyValue.holding(reader.value()) : keyValue);
        }
        return keyValues;
    }
}
