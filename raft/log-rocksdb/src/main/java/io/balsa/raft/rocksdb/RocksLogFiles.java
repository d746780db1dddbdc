package io.balsa.raft.rocksdb;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.segment.UnusableMarkerFile;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;

import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/// The files of a [RocksLog], for a managed member. Only its constructor and the
/// methods of [io.balsa.raft.data.StoredLog] are API.
///
///     database          the log
///     database.new      one that is being created
///     database.damaged  a corrupt one, quarantined
///     database.old      one that is being deleted
///     unusable.txt      why the log must not be opened again
@SuppressWarnings("exports") // Only the library calls the methods of its interface.
public final class RocksLogFiles implements LogFiles {
    private static final String DATABASE = "database";
    private static final String NEW = DATABASE + ".new";
    private static final String QUARANTINED = DATABASE + ".damaged";
    private static final String OLD = DATABASE + ".old";

    private final Path directory;
    private final LongSupplier freeBytes;

    /// Call [RocksLibrary#load] first.
    ///
    /// @param directory created if necessary, and used by this log alone
    public RocksLogFiles(Path directory) {
        this(directory, directory.toAbsolutePath().toFile()::getUsableSpace);
    }

    /// @param freeBytes the free space of the disk
    RocksLogFiles(Path directory, LongSupplier freeBytes) {
        this.directory = directory.toAbsolutePath();
        this.freeBytes = freeBytes;
    }

    @Override
    public RocksLog open() throws IOException {
        UnusableMarkerFile.check(FileDisk.open(directory));
        var database = directory.resolve(DATABASE);
        if (!FileStatus.exists(database)) {
            // A replacement is complete before the corrupt log is quarantined.
            if (!FileStatus.exists(directory.resolve(QUARANTINED))
                    || !FileStatus.exists(directory.resolve(NEW))) {
                create(Ballot.NONE);
            }
            move(NEW, DATABASE);
        }
        FileDisk.deleteDirectory(directory.resolve(NEW));
        FileDisk.deleteDirectory(directory.resolve(OLD));
        UnfinishedWrite.remove(database);
        try {
            return open(database);
        } catch (RocksDBException failure) {
            throw RocksErrors.whenOpening(failure);
        }
    }

    private RocksLog open(Path path) throws RocksDBException, IOException {
        var database = Database.open(path, false);
        try {
            return new RocksLog(this, database);
        } catch (RocksDBException | IOException | RuntimeException failure) {
            database.close();
            throw failure;
        }
    }

    /// Creates an empty log under another name.
    private void create(Ballot ballot) throws IOException {
        FileDisk.deleteDirectory(directory.resolve(NEW));
        try (var database = Database.open(directory.resolve(NEW), true);
                var batch = new WriteBatch()) {
            database.put(batch, new LogState(ballot, EntryId.NONE, EntryId.NONE));
            database.write(batch);
        } catch (RocksDBException failure) {
            throw RocksErrors.of(failure);
        }
    }

    @Override
    public void replace() throws IOException {
        UnusableMarkerFile.check(FileDisk.open(directory));
        FileDisk.deleteDirectory(directory.resolve(OLD));
        create(ballotAfterLoss());
        // Of two corrupt logs the first is kept: the second one's content came from other members.
        move(DATABASE, FileStatus.exists(directory.resolve(QUARANTINED)) ? OLD : QUARANTINED);
        move(NEW, DATABASE);
        FileDisk.deleteDirectory(directory.resolve(OLD));
    }

    /// A log that has only lost its snapshot knows where it ends.
    private Ballot ballotAfterLoss() throws IOException {
        try (var log = open()) {
            return log.recovery().ballot().withCorruption(log.recovery().log().lastEntry());
        } catch (CorruptLogException e) {
            return ballot().withCorruption(Ballot.UNKNOWN);
        }
    }

    /// The ballot of the corrupt log, if it can be read. It may be stale, and so may the end of the
    /// log: the missing files could have held anything.
    private Ballot ballot() throws IOException {
        try (var database = Database.open(directory.resolve(DATABASE), false)) {
            var state = database.state();
            return state == null ? Ballot.NONE : state.ballot();
        } catch (RocksDBException e) {
            return Ballot.NONE;
        }
    }

    @Override
    public void deleteQuarantined() throws IOException {
        FileDisk.deleteDirectory(directory.resolve(QUARANTINED));
    }

    void markUnusable(String reason) throws IOException {
        UnusableMarkerFile.write(FileDisk.open(directory), reason);
    }

    Path directory() {
        return directory;
    }

    long freeBytes() {
        return freeBytes.getAsLong();
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to), ATOMIC_MOVE);
        FileDisk.sync(directory);
    }
}
