package io.balsa.raft.rocksdb;

import static io.balsa.raft.core.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.DiskFullException;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.RecoveredLog;

import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A [LogStore] in RocksDB. [RocksLogFiles] opens it.
///
/// Each write is one synced batch of RocksDB, so after a crash it is there completely or not at
/// all, however large it is.
///
/// RocksDB stops when its disk is full, and needs space to recover. So a write fails with a
/// [DiskFullException] while there is still some space left.
public final class RocksLog implements LogStore {
    /// RocksDB writes two full buffers to files, and then needs some space to put files in order.
    static final long FREE_BYTES_MIN = 4L * Database.BUFFER_BYTES;

    private final RocksLogFiles files;
    private final Database database;
    private final RecoveredLog recovery;

    /// Shared by those who use the database. Closing it needs the lock for itself alone, because
    /// RocksDB would crash the process otherwise.
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private volatile LogState state;
    private boolean isClosed;
    private @Nullable Throwable failure;

    /// Takes over `database`.
    ///
    /// @throws CorruptLogException when entries are missing or damaged
    RocksLog(RocksLogFiles files, Database database) throws RocksDBException, CorruptLogException {
        this.files = files;
        this.database = database;
        var found = database.state();
        if (found == null) {
            throw RocksErrors.corruption("it does not say which entries it has");
        }
        this.state = found;
        this.recovery = LogScan.of(database, found);
    }

    @Override
    public RecoveredLog recovery() {
        return recovery;
    }

    @Override
    public void write(LogWrite write) throws IOException {
        try (var _ = use()) {
            checkUsable();
            checkFits(write);
            checkSpace(write);
            change(batch -> add(batch, write));
        }
    }

    /// One change of the database, and the state after it.
    private interface Change {
        LogState addTo(WriteBatch batch) throws RocksDBException;
    }

    private void change(Change change) throws IOException {
        try (var batch = new WriteBatch()) {
            var next = change.addTo(batch);
            database.put(batch, next);
            database.write(batch);
            state = next;
        } catch (RocksDBException failed) {
            failure = failed;
            throw RocksErrors.of(failed);
        } catch (RuntimeException | Error failed) {
            failure = failed;
            throw failed;
        }
    }

    private LogState add(WriteBatch batch, LogWrite write) throws RocksDBException {
        var reset = write.reset();
        var last = reset == null ? idAt(write.keepThrough()) : reset;
        if (reset != null) {
            database.delete(batch, 0, Long.MAX_VALUE - 1);
        } else if (write.keepThrough() < state.last().index()) {
            database.delete(batch, write.keepThrough() + 1, state.last().index());
        }
        for (var entry : write.entries()) {
            database.put(batch, entry.id().index(), EntryFormat.value(entry));
            last = entry.id();
        }
        var ballot = write.ballot() == null ? state.ballot() : write.ballot();
        return new LogState(ballot, reset == null ? state.base() : reset, last);
    }

    private void checkUsable() throws IOException {
        if (failure != null) {
            throw new IOException("an earlier write failed, so this log takes no more", failure);
        }
    }

    private void checkFits(LogWrite write) throws IOException {
        check(
                write.keepThrough() >= state.base().index()
                        && (write.reset() != null || write.keepThrough() <= state.last().index()),
                "a write keeps entries that are there");
        var previous = write.keepThrough();
        for (var entry : write.entries()) {
            check(entry.id().index() == previous + 1, "entries follow each other without a hole");
            previous++;
        }
    }

    private void checkSpace(LogWrite write) throws DiskFullException {
        var bytes = write.entries().stream().mapToLong(Entry::payloadBytes).sum();
        var free = files.freeBytes();
        if (free < FREE_BYTES_MIN + bytes) {
            throw new DiskFullException(
                    ("the disk is full: RocksDB needs %,d free bytes in %s, and %,d are free; make"
                                    + " room there")
                            .formatted(FREE_BYTES_MIN + bytes, files.directory(), free));
        }
    }

    /// An entry of the log, or its base.
    private EntryId idAt(long index) throws RocksDBException {
        var now = state;
        if (index == now.last().index()) {
            return now.last();
        }
        if (index == now.base().index()) {
            return now.base();
        }
        var value = requireNonNull(database.entry(index), "an entry of the log is missing");
        return new EntryId(EntryFormat.term(value), index);
    }

    @Override
    public void purge(EntryId through) throws IOException {
        try (var _ = use()) {
            checkUsable();
            var before = state;
            if (through.index() <= before.base().index()) {
                return;
            }
            check(
                    through.index() <= before.last().index()
                            && idAt(through.index()).equals(through),
                    "a purge names an entry of the log");
            change(_ -> new LogState(before.ballot(), through, before.last()));
            database.deleteFilesThrough(through.index());
        } catch (RocksDBException failed) {
            failure = failed;
            throw RocksErrors.of(failed);
        }
    }

    /// The files of purged entries disappear one by one. So an answer ends where one is missing.
    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        var entries = new ArrayList<Entry>();
        try (var _ = use()) {
            if (firstIndex <= state.base().index()) {
                return entries;
            }
            try (var stored = database.iterator()) {
                var bytes = 0L;
                var next = firstIndex;
                stored.seek(EntryFormat.key(firstIndex));
                while (next <= lastIndex
                        && stored.isValid()
                        && EntryFormat.index(stored.key()) == next) {
                    var entry = EntryFormat.entry(next, stored.value());
                    bytes += entry.payloadBytes();
                    if (bytes > bytesMax && !entries.isEmpty()) {
                        return entries;
                    }
                    entries.add(entry);
                    next++;
                    stored.next();
                }
                stored.status();
                return entries;
            }
        } catch (RocksDBException failed) {
            throw RocksErrors.of(failed);
        }
    }

    /// Keeps the database open.
    private Use use() throws IOException {
        var shared = lock.readLock();
        shared.lock();
        if (isClosed) {
            shared.unlock();
            throw new IOException("the log is closed");
        }
        return new Use(shared);
    }

    private record Use(Lock lock) implements AutoCloseable {
        @Override
        public void close() {
            lock.unlock();
        }
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        files.markUnusable(reason);
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (!isClosed) {
                isClosed = true;
                database.close();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }
}
