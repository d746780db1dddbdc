package io.balsa.server.main.startup.directory;

import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.raft.data.DataDirectory;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Where the Raft log is: in the data directory, or on a disk of its own (`storage.log_dir`).
///
/// In the second case the data directory has a symbolic link to a subdirectory of the configured
/// one. Its name is random, so a log never meets the snapshots of another member, or those of its
/// own member after a wipe or a restore.
public final class LogLocation {
    private static final String LINK = Subdirectories.LOG_LINK;
    private static final String UNFINISHED_LINK = LINK + ".new";

    private LogLocation() {}

    /// The parent of the log's directory.
    ///
    /// @throws IOException if it is missing
    public static Path of(DataDirectory directory) throws IOException {
        var link = directory.path().resolve(LINK);
        if (!FileStatus.isSymbolicLink(link) && !FileStatus.exists(link)) {
            return directory.path();
        }
        if (!FileStatus.isDirectory(link)) {
            throw missing(directory, Files.readSymbolicLink(link));
        }
        return link;
    }

    /// Makes the location match the configuration. A log in the data directory is moved.
    ///
    /// @param configured null for the data directory
    /// @param logs the names that the log's directory may have
    public static void arrange(
            DataDirectory directory, @Nullable Path configured, List<String> logs)
            throws IOException {
        var link = directory.subdirectory(LINK);
        if (configured == null) {
            if (FileStatus.isSymbolicLink(link)) {
                // A copy of a data directory must not write to the log of the original.
                throw new IOException(
                        ("the log of %s is in %s: set storage.log_dir (etcd's --wal-dir) to its"
                                        + " parent, or move its content into the data"
                                        + " directory and delete the link %s")
                                .formatted(directory.path(), Files.readSymbolicLink(link), link));
            }
            return;
        }
        var parent = configured.toAbsolutePath().normalize();
        if (FileStatus.isSymbolicLink(link)) {
            follow(directory, parent.resolve(Files.readSymbolicLink(link).getFileName()));
        } else {
            link(directory, copy(directory, parent, logs));
        }
        for (var log : logs) {
            FileDisk.deleteDirectory(directory.path().resolve(log));
        }
    }

    /// The operator may have moved the configured directory.
    private static void follow(DataDirectory directory, Path location) throws IOException {
        if (!FileStatus.isDirectory(location)) {
            throw missing(directory, location);
        }
        if (!Files.readSymbolicLink(directory.path().resolve(LINK)).equals(location)) {
            link(directory, location);
        }
    }

    private static IOException missing(DataDirectory directory, Path location) {
        return new IOException(
                "the log of %s should be in %s, which is missing: mount its disk, or move it there"
                        .formatted(directory.path(), location));
    }

    /// A crash before this leaves an unused copy; after it, the next start deletes the original.
    private static void link(DataDirectory directory, Path location) throws IOException {
        var unfinished = directory.path().resolve(UNFINISHED_LINK);
        Files.deleteIfExists(unfinished);
        try {
            Files.createSymbolicLink(unfinished, location);
        } catch (FileSystemException failure) {
            throw new IOException(
                    ("storage.log_dir needs a symbolic link in the data directory, which Windows"
                                    + " permits only in Developer Mode: %s")
                            .formatted(failure.getMessage()),
                    failure);
        }
        FileDisk.rename(unfinished, directory.path().resolve(LINK));
    }

    private static Path copy(DataDirectory directory, Path parent, List<String> logs)
            throws IOException {
        FileDisk.createDirectory(parent);
        var location = Files.createTempDirectory(parent, "balsa-");
        try {
            for (var log : logs) {
                if (FileStatus.isDirectory(directory.path().resolve(log))) {
                    copyDurably(directory.path().resolve(log), location.resolve(log));
                }
            }
            FileDisk.sync(location);
            FileDisk.sync(parent);
            return location;
        } catch (IOException failure) {
            FileDisk.deleteDirectory(location);
            throw failure;
        }
    }

    private static void copyDurably(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (var file : DataDirectory.content(from)) {
            try (var copy =
                    FileChannel.open(Files.copy(file, to.resolve(file.getFileName())), WRITE)) {
                copy.force(true);
            }
        }
        FileDisk.sync(to);
    }

    /// The names of the directories in a data directory that hold the member's data.
    public static final class Subdirectories {
        public static final String SEGMENTED_LOG = "log";
        public static final String ROCKSDB_LOG = "log-rocksdb";
        public static final String SNAPSHOTS = "snapshots";
        public static final String REVISIONS = "revisions";
        public static final String RECOVERY = "recovery";

        /// Where the data directory is below etcd's `--data-dir`.
        public static final String IN_ETCD_LAYOUT = "member/balsa";

        /// The link to the log's parent, if that is [elsewhere][LogLocation].
        static final String LOG_LINK = "wal";

        /// Without backups, certificates and whatever else an operator keeps there.
        public static final List<String> ALL =
                List.of(SEGMENTED_LOG, ROCKSDB_LOG, LOG_LINK, SNAPSHOTS, REVISIONS, RECOVERY);

        private Subdirectories() {}
    }
}
