package io.balsa.server.service.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.mvcc.KeyChangeLog;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// A change log as a store produces it, plus a record of all changes that compaction does not
/// affect.
final class LoggedChanges {
    private final KeyChangeLog log = new KeyChangeLog(1, 1);
    private final List<RevisionChanges> all = new ArrayList<>();
    private final TreeMap<Bytes, KeyValue> keyValues = new TreeMap<>();

    KeyChangeLog log() {
        return log;
    }

    List<RevisionChanges> all() {
        return all;
    }

    void put(String key, int times) {
        for (var i = 0; i < times; i++) {
            put(key);
        }
    }

    void put(String text) {
        var key = Bytes.of(text);
        var old = keyValues.get(key);
        var revision = log.lastRevision() + 1;
        var value = Bytes.of("at " + revision);
        var keyValue =
                old == null
                        ? keyValue(key, value, revision, revision, 1)
                        : keyValue(key, value, old.createRevision(), revision, old.version() + 1);
        keyValues.put(key, keyValue);
        append(revision, List.of(new KeyChange(keyValue, old)));
    }

    void delete(String key) {
        delete(KeyRange.of(Bytes.of(key)));
    }

    /// Deletes the existing keys of a range, in one revision.
    void delete(KeyRange range) {
        var revision = log.lastRevision() + 1;
        var deleted =
                keyValues.values().stream()
                        .filter(keyValue -> range.contains(keyValue.key()))
                        .toList();
        if (!deleted.isEmpty()) {
            deleted.forEach(keyValue -> keyValues.remove(keyValue.key()));
            append(revision, deleted.stream().map(old -> deletion(old, revision)).toList());
        }
    }

    private static KeyChange deletion(KeyValue old, long revision) {
        return new KeyChange(keyValue(old.key(), Bytes.EMPTY, 0, revision, 0), old);
    }

    private void append(long revision, List<KeyChange> changes) {
        var each = new RevisionChanges(revision, changes);
        all.add(each);
        log.append(each);
    }

    private static KeyValue keyValue(
            Bytes key, Bytes value, long created, long modified, long version) {
        return new KeyValue(key, value, created, modified, version);
    }
}
