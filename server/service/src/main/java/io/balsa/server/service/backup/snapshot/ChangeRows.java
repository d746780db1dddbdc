package io.balsa.server.service.backup.snapshot;

import static java.util.Comparator.comparingLong;

import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.backup.snapshot.BoltWriter.EntryConsumer;
import io.balsa.server.service.codec.EtcdMessages;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.function.Consumer;

/// The rows that etcd's `key` bucket would have for the same content: one per change, in revision
/// order. Of the compacted history, only the surviving key-values have one.
final class ChangeRows implements Closeable {
    private static final Comparator<KeyValue> ORDER =
            comparingLong(KeyValue::modRevision).thenComparingInt(KeyValue::subRevision);

    private final StoreContent content;
    private final long last;
    private final SortedKeyValues old;

    private long revision;
    private long subRevision;

    private ChangeRows(StoreContent content, long last, SortedKeyValues old) {
        this.content = content;
        this.last = last;
        this.old = old;
    }

    /// All rows.
    static ChangeRows of(StoreContent content, SortSpace space) throws IOException {
        return new ChangeRows(
                content, content.revision(), SortedKeyValues.of(content::keyValues, ORDER, space));
    }

    /// The rows that etcd hashes for a revision: of the compacted history, only the key-values that
    /// still exist at that revision. If no key exists then, etcd hashes all rows.
    static ChangeRows hashed(StoreContent content, long last, SortSpace space) throws IOException {
        var old =
                SortedKeyValues.of(
                        consumer -> hashedKeyValues(content, last, consumer), ORDER, space);
        return new ChangeRows(content, last, old);
    }

    private static void hashedKeyValues(
            StoreContent content, long last, Consumer<KeyValue> consumer) throws IOException {
        var isEmpty = new boolean[] {true};
        content.keyValuesAt(
                last,
                keyValue -> {
                    isEmpty[0] = false;
                    if (keyValue.modRevision() <= content.compactedRevision()) {
                        consumer.accept(keyValue);
                    }
                });
        if (isEmpty[0]) {
            content.keyValues(consumer);
        }
    }

    void forEach(EntryConsumer consumer) throws IOException {
        revision = 0;
        try {
            old.forEach(keyValue -> pass(keyValue, consumer));
            content.changes(keyValue -> {
                if (keyValue.modRevision() <= last) {
                    pass(keyValue, consumer);
                }
            });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void pass(KeyValue keyValue, EntryConsumer consumer) {
        // Deletions carry no sub-revision, so they follow the previous change.
        subRevision =
                keyValue.modRevision() == revision
                        ? Math.max(subRevision + 1, keyValue.subRevision())
                        : keyValue.subRevision();
        revision = keyValue.modRevision();
        var isDelete = keyValue.version() == 0;
        var kept =
                isDelete
                        ? KeyValue.deleted(keyValue.key(), 0)
                        : keyValue; // As in etcd, only the key.
        try {
            consumer.take(
                    new RowKey(revision, subRevision, isDelete).encoded(),
                    EtcdMessages.keyValue(kept).toByteArray());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() throws IOException {
        old.close();
    }
}
