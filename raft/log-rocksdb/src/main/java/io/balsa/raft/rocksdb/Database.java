package io.balsa.raft.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// An open RocksDB database that holds a log.
///
/// Entries and state are in separate column families. New entries then never overlap older ones, so
/// compaction moves files instead of rewriting them.
final class Database implements AutoCloseable {
    /// The size of a memtable.
    static final int BUFFER_BYTES = 32 << 20;

    private static final byte[] STATE = "state".getBytes(UTF_8);
    private static final int READ_AHEAD_BYTES = 1 << 20;

    private final DBOptions options;
    private final ColumnFamilyOptions columnOptions;
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final ReadOptions scan =
            new ReadOptions().setFillCache(false).setReadaheadSize(READ_AHEAD_BYTES);
    private final List<ColumnFamilyHandle> columns;
    private final RocksDB rocks;

    private Database(
            DBOptions options,
            ColumnFamilyOptions columnOptions,
            List<ColumnFamilyHandle> columns,
            RocksDB rocks) {
        this.options = options;
        this.columnOptions = columnOptions;
        this.columns = columns;
        this.rocks = rocks;
    }

    /// @param isNew whether to create it, in an empty or missing directory
    static Database open(Path directory, boolean isNew) throws RocksDBException {
        var options = options(isNew);
        var columnOptions =
                new ColumnFamilyOptions()
                        .setWriteBufferSize(BUFFER_BYTES)
                        // RocksDB deletes no files of purged entries at level 0.
                        .setLevel0FileNumCompactionTrigger(1)
                        .setCompressionType(CompressionType.NO_COMPRESSION);
        var descriptors =
                List.of(
                        new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, columnOptions),
                        new ColumnFamilyDescriptor(STATE, columnOptions));
        var columns = new ArrayList<ColumnFamilyHandle>();
        try {
            var rocks = RocksDB.open(options, directory.toString(), descriptors, columns);
            return new Database(options, columnOptions, columns, rocks);
        } catch (RocksDBException | RuntimeException failure) {
            columnOptions.close();
            options.close();
            throw failure;
        }
    }

    private static DBOptions options(boolean isNew) {
        var strict = new Properties();
        strict.setProperty("track_and_verify_wals_in_manifest", "true");
        return DBOptions.getDBOptionsFromProps(strict)
                .setCreateIfMissing(isNew)
                .setCreateMissingColumnFamilies(isNew)
                .setErrorIfExists(isNew)
                // UnfinishedWrite has removed what may be incomplete.
                .setWalRecoveryMode(WALRecoveryMode.AbsoluteConsistency)
                // Otherwise the small state would keep RocksDB from deleting files.
                .setAtomicFlush(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2);
    }

    private ColumnFamilyHandle entries() {
        return columns.getFirst();
    }

    private ColumnFamilyHandle states() {
        return columns.getLast();
    }

    /// Null if it is missing or cannot be decoded.
    @Nullable LogState state() throws RocksDBException, IOException {
        return LogState.decoded(rocks.get(states(), STATE));
    }

    void put(WriteBatch batch, LogState state) throws RocksDBException {
        batch.put(states(), STATE, state.encoded());
    }

    void put(WriteBatch batch, long index, byte[] value) throws RocksDBException {
        batch.put(entries(), EntryFormat.key(index), value);
    }

    /// Deletes the entries from `first` to `last`, inclusive.
    void delete(WriteBatch batch, long first, long last) throws RocksDBException {
        batch.deleteRange(entries(), EntryFormat.key(first), EntryFormat.key(last + 1));
    }

    /// Durable when this returns.
    void write(WriteBatch batch) throws RocksDBException {
        rocks.write(synced, batch);
    }

    /// Deletes files that have only entries up to `last`.
    void deleteFilesThrough(long last) throws RocksDBException {
        var range = List.of(EntryFormat.key(0), EntryFormat.key(last + 1));
        rocks.deleteFilesInRanges(entries(), range, false);
    }

    /// The stored form of an entry, or null.
    byte @Nullable [] entry(long index) throws RocksDBException {
        return rocks.get(entries(), EntryFormat.key(index));
    }

    /// A point-in-time view of the entries.
    RocksIterator iterator() {
        return rocks.newIterator(entries(), scan);
    }

    @Override
    public void close() {
        columns.forEach(ColumnFamilyHandle::close);
        rocks.close();
        synced.close();
        scan.close();
        columnOptions.close();
        options.close();
    }
}
