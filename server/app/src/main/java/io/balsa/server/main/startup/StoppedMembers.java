package io.balsa.server.main.startup;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.server.kernel.restore.Salvage;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.config.ServerConfig.LogKind;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The data directories of members that do not run, however damaged.
public final class StoppedMembers {
    private StoppedMembers() {}

    /// The data directory in `path`, which may have etcd's layout.
    public static Path root(Path path) {
        var inEtcdLayout = path.resolve(Subdirectories.IN_ETCD_LAYOUT);
        return !hasFormat(path) && hasData(inEtcdLayout) ? inEtcdLayout : path;
    }

    /// Whether it is a data directory, even one that has lost its FORMAT file.
    static boolean hasData(Path root) {
        return hasFormat(root)
                || Files.isDirectory(root.resolve(Subdirectories.SNAPSHOTS))
                || Files.isDirectory(root.resolve(Subdirectories.REVISIONS));
    }

    private static boolean hasFormat(Path root) {
        try {
            return DataDirectory.exists(root);
        } catch (UncheckedIOException _) {
            return false; // As if it were missing.
        }
    }

    /// Opens them for [Salvage#read].
    public static <T, X extends Exception> T salvage(
            List<Path> paths, Path scratch, Progress progress, Salvage.Reader<T, X> reader)
            throws IOException, X {
        var unknown = new ArrayList<String>();
        try (var opened = new OpenResources()) {
            var sources = new ArrayList<Salvage.Source>();
            for (var path : paths) {
                var root = root(path);
                var cluster = clusterOf(root, unknown);
                var directory =
                        opened.add(
                                hasData(root)
                                        ? DataDirectory.openUnchecked(root)
                                        : DataDirectory.openExisting(root));
                var logs = new LogDirectories(directory, DataFiles.SEGMENT_BYTES);
                sources.add(
                        new Salvage.Source(
                                cluster,
                                logs.files(logs.present(LogKind.SEGMENTED)),
                                directory.disk(Subdirectories.SNAPSHOTS),
                                directory.disk(Subdirectories.REVISIONS),
                                directory.disk(Subdirectories.RECOVERY)));
            }
            var temporary = Files.createTempDirectory(scratch, "balsa-store-");
            opened.<AutoCloseable>add(() -> FileDisk.deleteDirectory(temporary));
            return Salvage.<T, X>read(
                    sources,
                    FileDisk.open(temporary),
                    progress,
                    found -> {
                        unknown.addAll(found.missing());
                        return reader.read(
                                new Salvage.Result(
                                        found.content(), found.cluster(), found.last(), unknown));
                    });
        }
    }

    /// Returns 0, and says so, if the directory no longer tells.
    private static long clusterOf(Path root, List<String> missing) throws IOException {
        try {
            if (hasFormat(root)) {
                return DataDirectory.ownerOf(root).orElseThrow().cluster();
            }
        } catch (CorruptLogException _) {
            // As if it were missing.
        }
        missing.add(
                ("the cluster ID of %s, whose FORMAT file is missing or damaged: make sure that all"
                                + " directories are of one cluster, and keep its members stopped")
                        .formatted(root));
        return 0;
    }
}
