package io.balsa.server.startup.etcd;

import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.model.MemberId;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.codec.Sha256;
import io.balsa.server.startup.RestoredDirectory;
import io.balsa.server.startup.StartException;
import io.balsa.server.startup.directory.Subdirectories;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/// The directory that etcd's `--data-dir` names.
///
/// Like etcd, a member keeps all its data below `member`, because runbooks delete, move and replace
/// that directory. Other files do not matter.
///
///     member/snap, member/wal    etcd's, after `etcdutl snapshot restore`
///     member/balsa               the member's data directory
///     member/balsa.importing     the same, until an import is complete
///
/// An import writes `balsa.importing`, moves `snap` into it, and renames it. After a crash before
/// the move it starts over, and after the move it only renames. So `snap` is always news: if it
/// appears next to `balsa`, etcd or a restore has been here since. No file of etcd is changed or
/// deleted.
public final class EtcdDataDirectory {
    private static final String IMPORTED = "imported-snap";

    private final Path root;
    private final Path snap;
    private final Path wal;
    private final Path importing;

    /// @param wal etcd's `--wal-dir`; null for its default
    public EtcdDataDirectory(Path root, @Nullable Path wal) {
        this.root = root;
        this.snap = root.resolve("member/snap");
        this.wal = wal == null ? root.resolve("member/wal") : wal;
        this.importing = root.resolve("member/balsa.importing");
    }

    /// The member's data directory: `root` itself if `balsa serve` or `balsa restore` has made it
    /// one.
    public Path data() {
        return DataDirectory.exists(root) ? root : root.resolve(Subdirectories.IN_ETCD_LAYOUT);
    }

    /// Checks, without changing anything, that the directory holds no data that would be ignored.
    ///
    /// @throws StartException if it does; the message says how to migrate
    public void check() throws StartException {
        var _ = pendingRestore();
    }

    /// Checks that a directory which is to be a member's own does not have etcd's layout.
    public static void checkIsNotOne(Path root) throws StartException {
        if (!DataDirectory.exists(root) && Files.isDirectory(root.resolve("member"))) {
            new EtcdDataDirectory(root, null).check();
            throw new StartException(
                    "%s has etcd's layout: start it with 'balsa etcd --data-dir %1$s'"
                            .formatted(root),
                    null);
        }
    }

    /// Imports what `etcdutl snapshot restore` has left, if anything.
    public void importRestore(ServerConfig config) throws StartException {
        var restore = pendingRestore();
        try {
            if (restore.isPresent()) {
                FileDisk.deleteDirectory(importing);
                create(restore.get(), config);
                FileDisk.rename(snap, importing.resolve(IMPORTED));
            }
            if (Files.exists(importing.resolve(IMPORTED))) {
                FileDisk.rename(importing, data());
                log().info(
                                "the import is complete. {} is no longer needed",
                                data().resolve(IMPORTED));
            }
        } catch (IOException failure) {
            throw new StartException(
                    "cannot import %s: %s".formatted(snap.resolve("db"), failure.getMessage()),
                    failure);
        }
    }

    private Optional<RestoredWal> pendingRestore() throws StartException {
        try {
            var restore = RestoredWal.read(wal);
            var hasDatabase = Files.exists(snap.resolve("db"));
            if (restore.isEmpty() && (hasDatabase || !RestoredWal.segments(wal).isEmpty())) {
                throw new StartException(migrationAdvice(), null);
            }
            if (hasDatabase
                    && (DataDirectory.exists(data())
                            || Files.exists(importing.resolve(IMPORTED)))) {
                throw new StartException(
                        ("%s holds both the data of a member and a newly restored snapshot, %s."
                                        + " Restore into an empty directory, or move the snapshot"
                                        + " away to keep the member's data")
                                .formatted(root, snap),
                        null);
            }
            return restore.filter(_ -> hasDatabase);
        } catch (IOException | IllegalArgumentException failure) {
            throw new StartException(
                    "cannot read the log in %s: %s".formatted(wal, failure), failure);
        }
    }

    private String migrationAdvice() {
        return """
        %1$s holds data of etcd, and has been left untouched. Balsa imports only what \
        'etcdutl snapshot restore' has just made: the database of a member that has run may lack \
        its latest writes, which are in etcd's log (%2$s; see --wal-dir). To migrate, start etcd \
        on it once more and run

            etcdctl snapshot save etcd.db
            etcdutl snapshot restore etcd.db --data-dir NEW

        for each member, with its --name, --initial-cluster and --initial-advertise-peer-urls. \
        Then start Balsa on NEW. If etcd cannot be started, restore %3$s with --skip-hash-check \
        instead\
        """
                .formatted(root, wal, snap.resolve("db"));
    }

    /// As in etcd, leases start again with their full TTL.
    private void create(RestoredWal restore, ServerConfig config)
            throws StartException, IOException {
        log().info(
                        "importing {}, which was restored for member {} of {}",
                        snap.resolve("db"),
                        restore.name(),
                        restore.members().members().keySet());
        var voters = new TreeMap<MemberId, String>();
        restore.members().addresses().forEach((id, address) -> voters.put(id, address.toString()));
        var file = FileDisk.openReadOnly(snap.resolve("db"));
        try (var snapshot = SnapshotFile.open(file, Progress.IGNORED, Checksum.OPTIONAL)) {
            var member =
                    new RestoredDirectory.InitialMember(
                            clusterId(restore, snapshot),
                            restore.members().idOf(restore.name()),
                            voters,
                            snapshot.cluster());
            // No operator is there to decide, and etcd would start.
            var options =
                    new RestoredDirectory.Options(isMigration(snapshot), null, Duration.ZERO, true);
            new RestoredDirectory(snapshot, options, Progress.IGNORED)
                    .create(importing, member, config)
                    .flaws()
                    .forEach(flaw -> log().warn("in the snapshot, {}", flaw));
        }
    }

    /// etcdutl bumps by a fixed amount or not at all, so two restores would use the same revisions.
    /// Only a plain snapshot of etcd keeps its revisions and its history.
    private static boolean isMigration(SnapshotFile snapshot) {
        var isPlain = snapshot.cluster() == 0 && !snapshot.isBumped();
        if (!isPlain) {
            log().info(
                            "unlike etcd, revisions continue by the clock and the"
                                    + " history is dropped, so"
                                    + " that no revision is used twice");
        }
        return isPlain;
    }

    /// etcd's id depends only on the token and the members, which a runbook usually keeps. This one
    /// makes the members of the snapshot's own cluster, and those that were restored from another
    /// revision, reject the restored ones.
    private static long clusterId(RestoredWal restore, SnapshotFile snapshot) {
        var origin =
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(restore.cluster())
                        .putLong(snapshot.cluster())
                        .putLong(snapshot.revision());
        return ByteBuffer.wrap(Sha256.digest().digest(origin.array())).getLong();
    }

    /// Not a constant: the directory is checked before the log is configured, and the first logger
    /// fixes that configuration.
    private static Logger log() {
        return LoggerFactory.getLogger(EtcdDataDirectory.class);
    }
}
