package io.balsa.server.kernel.snapshot;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;

import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.snapshot.BoltWriter.EntryConsumer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/// The rows that etcd's `key` bucket would have for the same content: one per change, in revision
/// order. Of the compacted history, only the surviving key-values have one.
final class ChangeRows {
    /// A field of a row that etcd does not have: the size and the checksum of a lost value.
    static final int LOST_FIELD = 1_000;

    private final StoreContent content;
    private final long last;
    private final boolean isHashed;

    private long revision;
    private long subRevision;

    private ChangeRows(StoreContent content, long last, boolean isHashed) {
        this.content = content;
        this.last = last;
        this.isHashed = isHashed;
    }

    /// All rows.
    static ChangeRows of(StoreContent content) {
        return new ChangeRows(content, content.revision(), false);
    }

    /// The rows that etcd hashes for a revision: of the compacted history, only the key-values that
    /// still exist at that revision. If no key exists then, etcd hashes all rows.
    static ChangeRows hashed(StoreContent content, long last) {
        return new ChangeRows(content, last, true);
    }

    /// @param progress receives the share of the uncompacted revisions that is done, for each row
    /// @throws ValueUnavailableException if a revision file is damaged
    void forEach(EntryConsumer consumer, DoubleConsumer progress) throws IOException {
        revision = 0;
        var first = Math.max(0, content.compactedRevision());
        var revisions = Math.max(1, content.revision() - first);
        Consumer<KeyValue> rows =
                keyValue -> {
                    if (keyValue.modRevision() <= last) {
                        pass(keyValue, consumer);
                    }
                    progress.accept(
                            (double) Math.max(0, keyValue.modRevision() - first) / revisions);
                };
        try {
            if (!isHashed || !passHashedKeyValues(rows)) {
                content.keyValues(rows);
            }
            content.changes(rows);
        } catch (ValueUnavailableException damage) {
            throw damage;
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /// Returns whether any key exists at the last revision.
    private boolean passHashedKeyValues(Consumer<KeyValue> rows) throws IOException {
        var hasKeys = new boolean[1];
        content.keyValuesAt(
                last,
                keyValue -> {
                    hasKeys[0] = true;
                    if (keyValue.modRevision() <= content.compactedRevision()) {
                        rows.accept(keyValue);
                    }
                });
        return hasKeys[0];
    }

    private void pass(KeyValue keyValue, EntryConsumer consumer) {
        // Deletions carry no sub-revision, so they follow the previous change.
        subRevision =
                keyValue.modRevision() == revision
                        ? Math.max(subRevision + 1, keyValue.subRevision())
                        : keyValue.subRevision();
        revision = keyValue.modRevision();
        var isDelete = keyValue.version() == 0;
        // As in etcd, a deletion has only the key.
        var kept = isDelete ? KeyValue.deleted(keyValue.key(), 0) : keyValue;
        try {
            consumer.take(
                    new RowKey(revision, subRevision, isDelete).encoded(),
                    kept.isLost() ? encodeLost(kept).length : encodedBytes(kept),
                    () ->
                            kept.isLost()
                                    ? encodeLost(kept)
                                    : EtcdMessages.keyValue(kept).toByteArray());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static byte[] encodeLost(KeyValue keyValue) {
        var marker =
                UnknownFieldSet.Field.newBuilder()
                        .addFixed32(keyValue.valueSize())
                        .addFixed32(keyValue.valueChecksum());
        return EtcdMessages.keyValue(keyValue.withoutValue()).toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(LOST_FIELD, marker.build()).build())
                .build()
                .toByteArray();
    }

    /// The size of a row's value, without reading the key-value's value from disk.
    private static int encodedBytes(KeyValue keyValue) {
        var bytes = EtcdMessages.keyValue(keyValue.withoutValue()).getSerializedSize();
        var size = keyValue.valueSize();
        var field = io.balsa.wire.etcd.KeyValue.VALUE_FIELD_NUMBER;
        return size == 0 ? bytes : bytes + CodedOutputStream.computeUInt32Size(field, size) + size;
    }

    /// The key of a row in etcd's `key` bucket: the revision, `_`, the sub revision, and `t` for a
    /// tombstone.
    ///
    /// @param subRevision the index of the change within its revision, from 0
    record RowKey(long revision, long subRevision, boolean isDelete) {
        /// The order of the rows.
        static final Comparator<RowKey> ORDER =
                Comparator.comparingLong(RowKey::revision).thenComparingLong(RowKey::subRevision);

        private static final int BYTES = 17;
        private static final byte[] DELETED = {'t'};

        byte[] encoded() {
            var key = ByteBuffer.allocate(isDelete ? BYTES + 1 : BYTES);
            key.putLong(revision).put((byte) '_').putLong(subRevision);
            return isDelete ? key.put(DELETED).array() : key.array();
        }

        /// @throws IllegalArgumentException if `key` is malformed
        static RowKey of(byte[] key) {
            var isDelete = key.length == BYTES + 1 && key[BYTES] == DELETED[0];
            if ((key.length != BYTES && !isDelete) || key[Long.BYTES] != '_') {
                throw new IllegalArgumentException("invalid revision key: " + Arrays.toString(key));
            }
            var bytes = ByteBuffer.wrap(key);
            return new RowKey(bytes.getLong(), bytes.getLong(Long.BYTES + 1), isDelete);
        }
    }
}
