package io.balsa.kv.store.mvcc;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/// The changes of a revision until it is committed. A deletion takes no object, because one entry
/// may delete all keys.
final class PendingRevision extends AbstractList<KeyChange> implements RandomAccess {
    /// Null for a deletion.
    private final List<@Nullable KeyValue> written = new ArrayList<>(1);

    private final List<@Nullable KeyValue> previous = new ArrayList<>(1);
    private long revision;
    private long keyBytes;

    void add(KeyValue keyValue, @Nullable KeyValue old) {
        written.add(keyValue.version() == 0 ? null : keyValue);
        previous.add(old);
        revision = keyValue.modRevision();
        keyBytes += keyValue.key().size();
    }

    Bytes firstKey() {
        return stream().map(KeyChange::key).min(Bytes::compareTo).orElseThrow();
    }

    Bytes lastKey() {
        return stream().map(KeyChange::key).max(Bytes::compareTo).orElseThrow();
    }

    long keyBytes() {
        return keyBytes;
    }

    @Override
    public KeyChange get(int index) {
        var put = written.get(index);
        var old = previous.get(index);
        return new KeyChange(
                put != null ? put : KeyValue.deleted(requireNonNull(old).key(), revision), old);
    }

    @Override
    public int size() {
        return written.size();
    }
}
