package io.balsa.raft.rocksdb;

import static io.balsa.base.check.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A [LogStore] in RocksDB. [RocksLogFiles] opens it.
///
/// Each write is one fsynced write batch, so it is atomic across a crash, however large it is.
///
/// RocksDB stops when its disk is full, and needs space to recover. So a write fails with a
/// [DiskFullException] while some space is still left.
public final class RocksLog implements LogStore {
    /// RocksDB flushes two full memtables, and then needs space for compaction.
    static final long FREE_BYTES_MIN = 4L * Database.BUFFER_BYTES;

    private final RocksLogFiles files;
    private final Database database;
    private final RecoveredLog recovery;

    /// Held shared during every use of the database, and exclusively to close it: RocksDB would
    /// crash the process otherwise.
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private volatile LogState state;
    private volatile Closeable directoryLock = () -> {};
    private boolean isClosed;
    private @Nullable Throwable failure;

    /// Opens a log, for [io.balsa.raft.RaftMemberBuilder#log]. It loads RocksDB if necessary.
    ///
    /// @param directory created if necessary, and used by this log alone
    /// @throws CorruptLogException when entries are missing or corrupt
    public static LogStore open(Path directory) throws IOException {
        RocksLibrary.load();
        // RocksDB takes its own lock only after a torn write has been cut off.
        FileDisk.createDirectory(directory.toAbsolutePath());
        var owned = DataDirectory.openUnchecked(directory);
        try {
            var log = new RocksLogFiles(directory).open();
            log.directoryLock = owned::close;
            return log;
        } catch (IOException | RuntimeException failure) {
            owned.close();
            throw failure;
        }
    }

    /// Takes ownership of `database`.
    ///
    /// @throws CorruptLogException when entries are missing or corrupt
    RocksLog(RocksLogFiles files, Database database) throws RocksDBException, IOException {
        this.files = files;
        this.database = database;
        var found = database.state();
        if (found == null) {
            throw RocksErrors.corruption("its state record is missing or has an unknown format");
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
        try (var unused = use()) {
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
            throw new IOException(
                    "the log accepts no more writes after an earlier write failure", failure);
        }
    }

    private void checkFits(LogWrite write) throws IOException {
        check(
                write.keepThrough() >= state.base().index()
                        && (write.reset() != null || write.keepThrough() <= state.last().index()),
                "a write keeps only existing entries");
        var previous = write.keepThrough();
        for (var entry : write.entries()) {
            check(entry.id().index() == previous + 1, "entries are contiguous");
            previous++;
        }
    }

    private void checkSpace(LogWrite write) throws DiskFullException {
        var bytes = write.entries().stream().mapToLong(Entry::payloadBytes).sum();
        var free = files.freeBytes();
        if (free < FREE_BYTES_MIN + bytes) {
            throw new DiskFullException(
                    ("the disk is full: RocksDB needs %,d free bytes in %s, and %,d"
                                    + " are free; free up disk space")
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
        try (var unused = use()) {
            checkUsable();
            var before = state;
            if (through.index() <= before.base().index()) {
                return;
            }
            check(
                    through.index() <= before.last().index()
                            && idAt(through.index()).equals(through),
                    "a purge names an entry of the log");
            change(ignored -> new LogState(before.ballot(), through, before.last()));
            database.deleteFilesThrough(through.index());
        } catch (RocksDBException failed) {
            failure = failed;
            throw RocksErrors.of(failed);
        }
    }

    /// The files of purged entries are deleted one by one, so a result ends at the first missing
    /// entry.
    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        var entries = new ArrayList<Entry>();
        try (var unused = use()) {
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
                directoryLock.close();
            }
        } catch (IOException unlocking) {
            throw new UncheckedIOException(unlocking);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Reads all entries when a log is opened, and checks that none is missing.
    static final class LogScan {
        private final LogState state;
        private final List<EntryId> termStarts = new ArrayList<>();
        private final List<MembershipEntry> memberships = new ArrayList<>();
        private final EntrySizeTable sizes;
        private final byte[] header = new byte[EntryFormat.HEADER_BYTES];
        private EntryId last;

        private LogScan(LogState state) {
            this.state = state;
            this.sizes = new EntrySizeTable(state.base().index() + 1);
            this.last = state.base();
        }

        static RecoveredLog of(Database database, LogState state)
                throws RocksDBException, CorruptLogException {
            var scan = new LogScan(state);
            try (var entries = database.iterator()) {
                entries.seek(EntryFormat.key(state.base().index() + 1));
                for (; entries.isValid(); entries.next()) {
                    scan.add(entries);
                }
                entries.status();
            }
            if (!scan.last.equals(state.last())) {
                throw RocksErrors.corruption(
                        "the log ends with entry %s instead of %s"
                                .formatted(scan.last, state.last()));
            }
            var log =
                    new LogSlice(
                            state.base(), scan.termStarts, scan.last.index(), scan.memberships);
            return new RecoveredLog(state.ballot(), log, scan.sizes);
        }

        private void add(RocksIterator entries) throws CorruptLogException {
            var index = last.index() + 1;
            var found = EntryFormat.index(entries.key());
            if (found != index || index > state.last().index()) {
                throw RocksErrors.corruption(
                        "entry %d follows entry %s in a log up to %s"
                                .formatted(found, last, state.last()));
            }
            var bytes = entries.value(header);
            var id = new EntryId(EntryFormat.term(header), index);
            if (id.term() < last.term()) {
                throw RocksErrors.corruption("entry %s follows entry %s".formatted(id, last));
            }
            if (termStarts.isEmpty() || id.term() > last.term()) {
                termStarts.add(id);
            }
            if (EntryFormat.kind(header) == Entry.Kind.MEMBERSHIP) {
                var payload = EntryFormat.entry(index, entries.value()).payload();
                memberships.add(new MembershipEntry(id, MembershipFormat.decode(payload)));
            }
            sizes.append(bytes - EntryFormat.HEADER_BYTES);
            last = id;
        }
    }
}
