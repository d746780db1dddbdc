package io.balsa.server.service.backup.snapshot;

import static java.util.Comparator.comparingLong;

import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.backup.snapshot.BoltWriter.Taker;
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
            comparingLong(KeyValue::modRevision).thenComparingInt(KeyValue::place);

    private final StoreContent content;
    private final long last;
    private final SortedKeyValues old;

    private long revision;
    private long place;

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
        var old = SortedKeyValues.of(taker -> hashedPairs(content, last, taker), ORDER, space);
        return new ChangeRows(content, last, old);
    }

    private static void hashedPairs(StoreContent content, long last, Consumer<KeyValue> taker)
            throws IOException {
        var isEmpty = new boolean[] {true};
        content.keyValuesAt(
                last,
                pair -> {
                    isEmpty[0] = false;
                    if (pair.modRevision() <= content.compactedRevision()) {
                        taker.accept(pair);
                    }
                });
        if (isEmpty[0]) {
            content.keyValues(taker);
        }
    }

    void forEach(Taker taker) throws IOException {
        revision = 0;
        try {
            old.forEach(pair -> pass(pair, taker));
            content.changes(pair -> {
                if (pair.modRevision() <= last) {
                    pass(pair, taker);
                }
            });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void pass(KeyValue pair, Taker taker) {
        // Deletions carry no sub-revision, so they follow the previous change.
        place =
                pair.modRevision() == revision
                        ? Math.max(place + 1, pair.subRevision())
                        : pair.subRevision();
        revision = pair.modRevision();
        var isDelete = pair.version() == 0;
        var kept = isDelete ? KeyValue.deleted(pair.key(), 0) : pair; // As in etcd, only the key.
        try {
            taker.take(
                    new RowKey(revision, place, isDelete).encoded(),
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
