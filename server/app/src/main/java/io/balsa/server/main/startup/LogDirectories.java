package io.balsa.server.main.startup;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.balsa.base.Disk;
import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.rocksdb.RocksLibrary;
import io.balsa.raft.rocksdb.RocksLogFiles;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.LogKind;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.startup.directory.LogLocation;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The log directories in a data directory, one per log implementation. Only one holds a log,
/// unless a crash interrupted a migration; then both hold the same log.
public final class LogDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private static final String UNFINISHED = ".new";
    private static final String OBSOLETE = ".old";
    private static final int BATCH_BYTES = 8 << 20;

    private final DataDirectory directory;
    private final Path parent;
    private final int segmentBytes;

    /// @param segmentBytes the segment size of a segmented log
    /// @throws IOException if the log is on another disk, which is missing
    public LogDirectories(DataDirectory directory, int segmentBytes) throws IOException {
        this.directory = directory;
        this.parent = LogLocation.of(directory);
        this.segmentBytes = segmentBytes;
    }

    /// The log directories of a member that starts, in the configured location.
    static LogDirectories configured(DataDirectory directory, ServerConfig config)
            throws IOException {
        var names = Stream.of(LogKind.values()).map(LogDirectories::name).toList();
        LogLocation.arrange(directory, config.find(Settings.LOG_DIR), names);
        return new LogDirectories(directory, config.get(Settings.SEGMENT_BYTES));
    }

    private static String name(LogKind kind) {
        return switch (kind) {
            case SEGMENTED -> Subdirectories.SEGMENTED_LOG;
            case ROCKSDB -> Subdirectories.ROCKSDB_LOG;
        };
    }

    /// The files of a segmented log.
    public Disk segments() throws IOException {
        return FileDisk.open(claim(LogKind.SEGMENTED));
    }

    /// The kind of the existing log, or `wanted` if there is none.
    public LogKind present(LogKind wanted) throws IOException {
        var hasRocks = FileStatus.exists(path(LogKind.ROCKSDB, ""));
        return hasRocks == hasSegments() ? wanted : hasRocks ? LogKind.ROCKSDB : LogKind.SEGMENTED;
    }

    private boolean hasSegments() throws IOException {
        return FileStatus.exists(path(LogKind.SEGMENTED, "")) && files(LogKind.SEGMENTED).exists();
    }

    /// The files of a log, not yet opened.
    ///
    /// @throws IOException if the library for this kind is missing
    public StoredLog files(LogKind kind) throws IOException {
        return switch (kind) {
            case SEGMENTED -> DataFiles.segmentedLog(segments(), segmentBytes);
            case ROCKSDB -> rocks(claim(kind));
        };
    }

    private static StoredLog rocks(Path directory) throws IOException {
        RocksLibrary.load();
        return new RocksLogFiles(directory);
    }

    /// The files of the member's log, after a migration to the `wanted` kind. A corrupt log stays
    /// what it is until it has been repaired.
    StoredLog migratedTo(LogKind wanted) throws IOException {
        var present = present(wanted);
        keepOnly(present);
        if (present != wanted) {
            LOG.info("migrating the Raft log to {} from {}", wanted, present);
            try (var log = files(present).open()) {
                copy(log, wanted);
            } catch (CorruptLogException _) {
                return files(present);
            }
            keepOnly(wanted);
        }
        return files(wanted);
    }

    /// Copies `log` into the directory of another kind. After a crash, the copy is either complete
    /// or absent.
    void copy(LogStore log, LogKind kind) throws IOException {
        var unfinished = path(kind, UNFINISHED);
        FileDisk.deleteDirectory(unfinished);
        var files =
                switch (kind) {
                    case SEGMENTED ->
                            DataFiles.segmentedLog(FileDisk.open(unfinished), segmentBytes);
                    case ROCKSDB -> rocks(unfinished);
                };
        try (var copy = files.open()) {
            copy(log, copy);
        }
        FileDisk.deleteDirectory(path(kind, ""));
        move(unfinished, path(kind, ""));
    }

    private static void copy(LogStore from, LogStore to) throws IOException {
        var log = from.recovery().log();
        var base = log.previous();
        var ballot = from.recovery().ballot();
        to.write(
                base.index() == 0
                        ? new LogWrite(ballot, 0, List.of())
                        : LogWrite.reset(ballot, base));
        for (var next = log.firstIndex(); next <= log.lastIndex(); ) {
            var entries = from.read(next, log.lastIndex(), BATCH_BYTES);
            to.write(new LogWrite(null, next - 1, entries));
            next += entries.size();
        }
    }

    /// Deletes the logs of other kinds, and any remnants of an interrupted migration.
    void keepOnly(LogKind kept) throws IOException {
        for (var kind : LogKind.values()) {
            FileDisk.deleteDirectory(path(kind, UNFINISHED));
            FileDisk.deleteDirectory(path(kind, OBSOLETE));
            if (kind != kept && FileStatus.exists(path(kind, ""))) {
                move(path(kind, ""), path(kind, OBSOLETE));
                FileDisk.deleteDirectory(path(kind, OBSOLETE));
            }
        }
    }

    private Path path(LogKind kind, String suffix) {
        return parent.resolve(name(kind) + suffix);
    }

    /// The directory of a log, which is deleted if the first start fails.
    private Path claim(LogKind kind) {
        var _ = directory.subdirectory(name(kind));
        return path(kind, "");
    }

    private void move(Path from, Path to) throws IOException {
        Files.move(from, to, ATOMIC_MOVE);
        FileDisk.sync(parent);
    }
}
