package io.balsa.server.main.startup;

import static io.balsa.kv.store.command.Command.BumpRevision.REVISION_MAX;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.managed.DataFiles;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.restore.RestoredStore.InitialMember;
import io.balsa.server.kernel.restore.RestoredStore.Options;
import io.balsa.server.kernel.restore.RestoredStore.Summary;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.time.Duration;

/// Creates the data directory of a member of a new cluster, with a [RestoredStore].
public final class RestoredDirectory {

    private final RestoredStore restored;

    /// @throws StartException if an option is out of range
    public RestoredDirectory(StoreContent content, Options options, Progress progress)
            throws StartException {
        var start = options.startRevision();
        if (start != null) {
            checkContinues(start, content.revision());
        }
        if (options.leaseGrace().compareTo(Duration.ofSeconds(SnapshotFile.TTL_SECONDS_MAX)) > 0) {
            throw new StartException(
                    "--lease-grace must be at most %ds".formatted(SnapshotFile.TTL_SECONDS_MAX),
                    null);
        }
        restored = new RestoredStore(content, options, progress);
    }

    /// Rejects a first revision that does not exceed `revision`, or is too large.
    static void checkContinues(long start, long revision) throws StartException {
        if (start <= revision || start > REVISION_MAX) {
            throw new StartException(
                    ("cannot continue at revision %d, because the backup is at %d. Check this"
                                    + " machine's clock, or set --start-revision above every"
                                    + " revision that clients have seen, and at most to %d")
                            .formatted(start, revision, REVISION_MAX),
                    null);
        }
    }

    /// Creates the data directory of one member, atomically. Values go straight to the revision
    /// files, so a restore needs no more heap than the member.
    ///
    /// @param config for the sizes of the files
    public Summary create(Path target, InitialMember member, ServerConfig config)
            throws StartException, IOException {
        var summary = new Summary[1];
        try {
            DataDirectory.create(
                    target,
                    member.cluster(),
                    member.id(),
                    directory -> summary[0] = writeTo(directory, member, config));
            return summary[0];
        } catch (DirectoryNotEmptyException occupied) {
            throw new StartException(
                    ("%s is not empty: stop its member and move its data away, or choose a new"
                                    + " directory with --data-dir")
                            .formatted(target),
                    occupied);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private Summary writeTo(DataDirectory directory, InitialMember member, ServerConfig config)
            throws IOException {
        var log =
                DataFiles.segmentedLog(
                        directory.disk(Subdirectories.SEGMENTED_LOG),
                        config.get(Settings.SEGMENT_BYTES));
        try (var data = DataFiles.open(log, directory.disk(Subdirectories.SNAPSHOTS));
                var store =
                        new KvStore(
                                directory.disk(Subdirectories.REVISIONS), config.storeOptions())) {
            return restored.writeTo(data, directory.disk(Subdirectories.RECOVERY), member, store);
        }
    }
}
