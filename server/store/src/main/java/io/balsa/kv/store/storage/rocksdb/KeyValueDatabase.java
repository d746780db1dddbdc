package io.balsa.kv.store.storage.rocksdb;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.storage.OrderedKeyValues.Visitor;
import io.balsa.kv.store.storage.rocksdb.SectionList.KeyValueMeasure;

import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.RocksObject;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A RocksDB database of key-values. It is discarded on restart, so it has no WAL.
///
/// A value is stored as createRevision, modRevision, version, lease (8 bytes each), subRevision (4)
/// and the value itself.
final class KeyValueDatabase implements AutoCloseable {
    private static final int HEADER_BYTES = 4 * Long.BYTES + Integer.BYTES;
    private static final int CACHE_BYTES = 64 << 20;
    private static final int BUFFER_BYTES = 32 << 20;
    private static final double FILTER_BITS = 10;

    /// Writes continue in the other memtables while one is flushed to a busy disk.
    private static final int BUFFERS = 4;

    /// Files are synced in chunks of this size, so that an fsync of the Raft log is not delayed for
    /// long.
    private static final int SYNC_BYTES = 1 << 20;

    private final Cleaner cleaner = Cleaner.create();
    private final List<RocksObject> parts;
    private final WriteOptions unlogged;
    private final ReadOptions reading;
    private final RocksDB rocks;

    /// Operations hold the read lock and `close` holds the write lock, because using a closed
    /// RocksDB crashes the process.
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private boolean isClosed;

    private KeyValueDatabase(
            RocksDB rocks, WriteOptions unlogged, ReadOptions reading, List<RocksObject> parts) {
        this.rocks = rocks;
        this.unlogged = unlogged;
        this.reading = reading;
        this.parts = parts;
    }

    /// @param directory empty or missing
    static KeyValueDatabase create(Path directory, boolean compresses) throws IOException {
        RocksDB.loadLibrary();
        var cache = new LRUCache(CACHE_BYTES);
        var filter = new BloomFilter(FILTER_BITS);
        var options =
                new Options()
                        .setCreateIfMissing(true)
                        .setErrorIfExists(true)
                        .setWriteBufferSize(BUFFER_BYTES)
                        .setMaxWriteBufferNumber(BUFFERS)
                        .setBytesPerSync(SYNC_BYTES)
                        .setCompressionType(
                                compresses
                                        ? CompressionType.LZ4_COMPRESSION
                                        : CompressionType.NO_COMPRESSION)
                        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                        .setTableFormatConfig(
                                new BlockBasedTableConfig()
                                        .setBlockCache(cache)
                                        .setFilterPolicy(filter));
        var unlogged = new WriteOptions().setDisableWAL(true);
        var reading = new ReadOptions();
        var parts = new ArrayList<RocksObject>(List.of(reading, unlogged, options, filter, cache));
        try {
            var rocks = RocksDB.open(options, directory.toString());
            return new KeyValueDatabase(rocks, unlogged, reading, parts);
        } catch (RocksDBException failure) {
            parts.forEach(RocksObject::close);
            throw new IOException("RocksDB: " + failure.getMessage(), failure);
        }
    }

    /// A RocksDB call that may fail with a disk error.
    @FunctionalInterface
    private interface RocksCall<T extends @Nullable Object> {
        T run() throws RocksDBException;
    }

    /// Runs a call while holding the database open.
    ///
    /// @throws UncheckedIOException if the disk fails or is full, which stops the member
    private <T extends @Nullable Object> T use(RocksCall<T> call) {
        lock.readLock().lock();
        try {
            if (isClosed) {
                throw new IllegalStateException("the store is closed");
            }
            return call.run();
        } catch (RocksDBException failure) {
            throw new UncheckedIOException(
                    new IOException("RocksDB: " + failure.getMessage(), failure));
        } finally {
            lock.readLock().unlock();
        }
    }

    /// @param view null for the latest state
    @Nullable KeyValue get(Bytes key, @Nullable View view) {
        try {
            var value = use(() -> rocks.get(options(view), key.array()));
            return value == null ? null : keyValue(key, value);
        } finally {
            Reference.reachabilityFence(view);
        }
    }

    private ReadOptions options(@Nullable View view) {
        return view == null ? reading : view.options;
    }

    private static KeyValue keyValue(Bytes key, byte[] stored) {
        var header = ByteBuffer.wrap(stored);
        return new KeyValue(
                key,
                Bytes.owning(Arrays.copyOfRange(stored, HEADER_BYTES, stored.length)),
                header.getLong(),
                header.getLong(),
                header.getLong(),
                header.getLong(),
                header.getInt());
    }

    private static byte[] stored(KeyValue keyValue) {
        return ByteBuffer.allocate(HEADER_BYTES + keyValue.value().size())
                .putLong(keyValue.createRevision())
                .putLong(keyValue.modRevision())
                .putLong(keyValue.version())
                .putLong(keyValue.lease())
                .putInt(keyValue.subRevision())
                .put(keyValue.value().array())
                .array();
    }

    void put(KeyValue keyValue) {
        use(() -> {
            rocks.put(unlogged, keyValue.key().array(), stored(keyValue));
            return keyValue;
        });
    }

    /// Deletes a key when `batch` is written.
    void delete(WriteBatch batch, Bytes key) {
        use(() -> {
            batch.delete(key.array());
            return batch;
        });
    }

    void write(WriteBatch batch) {
        use(() -> {
            rocks.write(unlogged, batch);
            return batch;
        });
    }

    void scan(KeyRange keys, @Nullable View view, Visitor visitor) {
        iterate(
                keys,
                view,
                (key, iterator) -> visitor.visit(keyValue(Bytes.owning(key), iterator.value())));
    }

    long measure(KeyRange keys, @Nullable View view, KeyValueMeasure measure) {
        var sum = new long[1];
        var header = new byte[HEADER_BYTES];
        iterate(
                keys,
                view,
                (key, iterator) -> {
                    var bytes = iterator.value(header) - HEADER_BYTES + key.length;
                    sum[0] += measure.of(ByteBuffer.wrap(header).getLong(Long.BYTES), bytes);
                    return true;
                });
        return sum[0];
    }

    /// Visits the entry at an iterator's position.
    @FunctionalInterface
    private interface Step {
        /// Returns true to continue.
        boolean visit(byte[] key, RocksIterator iterator);
    }

    private void iterate(KeyRange keys, @Nullable View view, Step step) {
        use(() -> {
            try (var iterator = rocks.newIterator(options(view))) {
                var isMore = true;
                for (iterator.seek(keys.key().array());
                        isMore && iterator.isValid();
                        iterator.next()) {
                    var key = iterator.key();
                    isMore = keys.contains(Bytes.owning(key)) && step.visit(key, iterator);
                }
                iterator.status();
                return keys;
            } finally {
                Reference.reachabilityFence(view);
            }
        });
    }

    /// Takes a RocksDB snapshot, which is released when the view is garbage-collected.
    View freeze() {
        return use(() -> {
            var view = new View(rocks.getSnapshot());
            cleaner.register(view, new Release(this, view.snapshot, view.options));
            return view;
        });
    }

    /// A point-in-time view.
    static final class View {
        private final Snapshot snapshot;
        private final ReadOptions options;

        View(Snapshot snapshot) {
            this.snapshot = snapshot;
            this.options = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
        }
    }

    private record Release(KeyValueDatabase database, Snapshot snapshot, ReadOptions options)
            implements Runnable {
        @Override
        public void run() {
            database.release(snapshot, options);
        }
    }

    private void release(Snapshot snapshot, ReadOptions options) {
        lock.readLock().lock();
        try {
            options.close();
            if (!isClosed) {
                rocks.releaseSnapshot(snapshot);
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (!isClosed) {
                isClosed = true;
                rocks.close();
                parts.forEach(RocksObject::close);
            }
        } finally {
            lock.writeLock().unlock();
        }
    }
}
