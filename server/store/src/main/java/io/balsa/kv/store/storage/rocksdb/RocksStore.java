package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.storage.LatestKeyValues;
import io.balsa.kv.store.storage.OrderedStore;

import org.jspecify.annotations.Nullable;
import org.rocksdb.WriteBatch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The RocksDB storage engine, for data that does not fit in memory.
///
/// An in-memory index divides the keys into sections and records the start and size of each, so
/// counting a range reads only the sections at its ends.
public final class RocksStore extends SectionList implements OrderedStore, AutoCloseable {
    private final KeyValueDatabase database;
    private long size;
    private long bytes;
    private long digest;

    /// The maximum over all key-values ever stored, including removed ones.
    private volatile long largestKeyValue;

    /// The cached frozen view; null after a change.
    private @Nullable View frozen;

    /// The key-value read last. A write often follows a read of the same key.
    private @Nullable KeyValue latest;

    /// An upper bound on all keys. It saves a lookup for each key of a snapshot, which is sorted.
    private Bytes greatest = Bytes.EMPTY;

    private RocksStore(KeyValueDatabase database) {
        super(new ArrayList<>());
        this.database = database;
    }

    /// Creates an empty store. Its files cannot be reopened after a restart.
    ///
    /// @param directory empty or missing
    public static RocksStore create(Path directory, boolean compresses) throws IOException {
        return new RocksStore(KeyValueDatabase.create(directory, compresses));
    }

    @Override
    public @Nullable KeyValue get(Bytes key) {
        if (latest == null || !latest.key().equals(key)) {
            latest = key.compareTo(greatest) > 0 ? null : database.get(key, null);
        }
        return latest;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public boolean isInMemory() {
        return false;
    }

    @Override
    public long largestKeyValueOnDisk() {
        return largestKeyValue;
    }

    @Override
    public long digest() {
        return digest;
    }

    @Override
    public void scan(KeyRange keys, Visitor visitor) {
        database.scan(keys, null, visitor);
    }

    @Override
    long measure(KeyRange keys, KeyValueMeasure measure) {
        return database.measure(keys, null, measure);
    }

    @Override
    public void put(KeyValue keyValue) {
        var old = get(keyValue.key());
        frozen = null;
        latest = null;
        database.put(keyValue);
        latest = keyValue;
        if (old != null) {
            discount(old);
        }
        size++;
        bytes += keyValue.bytes();
        if (keyValue.bytes() > largestKeyValue) {
            largestKeyValue = keyValue.bytes();
        }
        digest += StateHash.of(keyValue);
        if (sections.isEmpty()) {
            sections.add(Section.beginningAt(Bytes.EMPTY));
        }
        if (keyValue.key().compareTo(greatest) > 0) {
            greatest = keyValue.key();
            if (sections.getLast().isHalfFull()) { // Splitting it later would require reading it.
                sections.add(Section.beginningAt(greatest));
            }
        }
        var index = indexOfSection(keyValue.key());
        var section = sections.get(index).with(keyValue);
        sections.set(index, section);
        if (section.isFull()) {
            split(index);
        }
    }

    /// Subtracts an overwritten or removed key-value from all totals.
    private void discount(KeyValue old) {
        size--;
        bytes -= old.bytes();
        digest -= StateHash.of(old);
        var index = indexOfSection(old.key());
        sections.set(index, sections.get(index).without(old));
    }

    private void split(int index) {
        var whole = sections.get(index);
        var parts = new ArrayList<Section>(List.of(Section.beginningAt(whole.first())));
        scan(
                range(index),
                keyValue -> {
                    if (parts.size() == 1 && 2 * parts.getFirst().size() >= whole.size()) {
                        parts.add(Section.beginningAt(keyValue.key()));
                    }
                    parts.set(parts.size() - 1, parts.getLast().with(keyValue));
                    return true;
                });
        sections.remove(index);
        sections.addAll(index, parts);
    }

    @Override
    public void remove(Bytes key) {
        removeAll(KeyRange.of(key));
    }

    @Override
    public void removeAll(KeyRange keys) {
        try (var batch = new WriteBatch()) {
            var first = sections.isEmpty() ? 0 : indexOfSection(keys.key());
            scan(
                    keys,
                    keyValue -> {
                        database.delete(batch, keyValue.key());
                        discount(keyValue);
                        return true;
                    });
            if (batch.count() > 0) {
                frozen = null;
                latest = null;
                database.write(batch);
                join(first, keys);
            }
        }
    }

    /// Merges small sections, from `first` to the end of `keys`.
    private void join(int first, KeyRange keys) {
        var index = Math.max(first, 1);
        while (index < sections.size()
                && (index <= first + 1 || isReached(sections.get(index).first(), keys))) {
            var before = sections.get(index - 1);
            if (before.hasCapacityFor(sections.get(index))) {
                sections.set(index - 1, before.joinedWith(sections.remove(index)));
            } else {
                index++;
            }
        }
    }

    private static boolean isReached(Bytes key, KeyRange keys) {
        return keys.isUnbounded() || (!keys.isSingle() && key.compareTo(keys.end()) <= 0);
    }

    @Override
    public LatestKeyValues freeze() {
        if (frozen == null) {
            frozen = new View(List.copyOf(sections), database);
        }
        return frozen;
    }

    @Override
    public void clear() {
        removeAll(KeyRange.ALL);
        sections.clear();
        greatest = Bytes.EMPTY;
    }

    @Override
    public void close() {
        database.close();
    }

    /// A point-in-time view.
    private static final class View extends SectionList {
        private final KeyValueDatabase database;
        private final KeyValueDatabase.View view;

        View(List<Section> sections, KeyValueDatabase database) {
            super(sections);
            this.database = database;
            this.view = database.freeze();
        }

        @Override
        public @Nullable KeyValue get(Bytes key) {
            return database.get(key, view);
        }

        @Override
        public void scan(KeyRange keys, Visitor visitor) {
            database.scan(keys, view, visitor);
        }

        @Override
        long measure(KeyRange keys, KeyValueMeasure measure) {
            return database.measure(keys, view, measure);
        }
    }
}
