package io.balsa.server.startup;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.StoreContent;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.transport.Identity;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Restore;
import io.balsa.server.process.BackupStores;
import io.balsa.server.service.backup.archive.Archive;
import io.balsa.server.service.backup.archive.RestoreTarget;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.lifecycle.Intent;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.RestoredDirectory.InitialMember;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Restores a continuous backup into the data directory of one member, as a new cluster that the
/// other members then join. The cluster gets a new id, so no old member can connect to it.
public final class ClusterRestore {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRestore.class);
    private static final long LOG_INTERVAL_NANOS = SECONDS.toNanos(10);

    private final ServerConfig config;
    private final Identity first;
    private final Progress progress;

    /// The state that was restored.
    ///
    /// @param problems the damaged objects that were not needed after all
    public record Result(long revision, Instant time, List<String> problems) {}

    private ClusterRestore(ServerConfig config, Identity first, Progress progress) {
        this.config = config;
        this.progress = progress;
        this.first = first;
    }

    /// Prepares a restore into the data directory of a member that is not running.
    ///
    /// @throws StartException if the configuration is that of one of several initial members
    public static ClusterRestore into(ServerConfig configured, Progress progress)
            throws StartException {
        var hasJoinAddresses = IntentReader.hasJoinAddresses(configured);
        var config = hasJoinAddresses ? configured : IntentReader.asInitialMember(configured);
        if (!config.cluster().peers().isEmpty()) {
            throw new StartException(
                    "a backup is restored into one member, which the others join with --join:"
                            + " remove the list of initial members from the configuration",
                    null);
        }
        var named = ClusterId.of(config);
        var cluster =
                config.cluster().id() == null
                        ? Intent.newCluster(named, new SecureRandom())
                        : named;
        return new ClusterRestore(config, new Identity(cluster, config.node().id()), progress);
    }

    /// Creates the data directory atomically.
    ///
    /// @param bump where the revisions continue
    /// @throws StartException if the directory or the bump is unsuitable
    /// @throws IOException if the backup cannot be read, or the directory cannot be written
    public Result restore(Archive source, RestoreTarget target, RevisionBump bump)
            throws StartException, IOException {
        var reader = source.reader();
        var spans = reader.spans();
        RestoredDirectory.check(bump, spans.isEmpty() ? 0 : spans.getLast().last().revision());
        return reader.read(
                target,
                progress,
                point -> {
                    create(point, point.cluster(), bump);
                    return new Result(point.revision(), point.time(), reader.problems());
                });
    }

    private void create(StoreContent content, long predecessor, RevisionBump bump)
            throws StartException, IOException {
        var voters = new TreeMap<>(Map.of(first.member(), config.node().advertised().toString()));
        var member = new InitialMember(first.cluster(), first.member(), voters, predecessor);
        var options = new RestoredDirectory.Options(bump, Duration.ZERO, Checksum.REQUIRED);
        new RestoredDirectory(content, options, progress)
                .create(config.node().dataDirectory(), member, config);
    }

    /// Restores what the section `restore` names, for a member that would otherwise found an empty
    /// cluster.
    public static void restoreConfigured(ServerConfig config, Identity first)
            throws StartException {
        new ClusterRestore(config, first, loggedProgress())
                .restore(requireNonNull(config.restore()));
    }

    private void restore(Restore wanted) throws StartException {
        var url = wanted.from().url();
        LOG.info("restoring {} from {}", wanted.target(), url);
        var bump = RevisionBump.at(Instant.now());
        try {
            if (new File(url).isFile()) {
                restoreSnapshot(Path.of(url), wanted.target(), bump);
                return;
            }
            try (var source = BackupStores.open(wanted.from())) {
                var result = restore(source, wanted.target(), bump);
                result.problems().forEach(problem -> LOG.warn("in the backup, {}", problem));
                LOG.info("restored revision {}, of {}", result.revision(), result.time());
            }
        } catch (IOException failure) {
            throw cannotRestore(wanted, failure);
        }
    }

    private void restoreSnapshot(Path file, RestoreTarget target, RevisionBump bump)
            throws StartException, IOException {
        if (!(target instanceof RestoreTarget.Latest)) {
            throw new IOException("it is a snapshot, which has only one state: remove restore.to");
        }
        try (var snapshot =
                SnapshotFile.open(FileDisk.openReadOnly(file), progress, Checksum.REQUIRED)) {
            create(snapshot, snapshot.cluster(), bump);
            LOG.info("restored revision {}", snapshot.revision());
        }
    }

    private static StartException cannotRestore(Restore wanted, IOException failure) {
        var why = failure instanceof FileSystemException ? failure : failure.getMessage();
        return new StartException(
                "cannot restore %s: %s".formatted(wanted.from().url(), why), failure);
    }

    private static Progress loggedProgress() {
        var loggedNanos = new AtomicLong(System.nanoTime());
        return (step, part) -> {
            if (System.nanoTime() - loggedNanos.get() >= LOG_INTERVAL_NANOS) {
                loggedNanos.set(System.nanoTime());
                LOG.info("{} the backup: {}%", step, (int) (100 * part));
            }
        };
    }
}
