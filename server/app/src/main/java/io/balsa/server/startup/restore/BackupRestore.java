package io.balsa.server.startup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.ServerConfig.Restore;
import io.balsa.server.process.BackupStores;
import io.balsa.server.service.backup.archive.BackupReader;
import io.balsa.server.service.backup.archive.ObjectStore;
import io.balsa.server.service.backup.archive.RestoreTarget;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.ClusterId;
import io.balsa.server.startup.MemberIdentity;
import io.balsa.server.startup.SnapshotRestore;
import io.balsa.server.startup.SnapshotRestore.InitialMember;
import io.balsa.server.startup.StartException;
import io.balsa.server.startup.directory.ObsoleteData;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Restores a continuous backup into the data directory of one member, as a new cluster that the
/// other members then join. The cluster gets a new id, so no old member can connect to it.
public final class BackupRestore {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRestore.class);
    private static final long LOG_INTERVAL_NANOS = SECONDS.toNanos(10);

    /// Has an empty object for each cluster name that [#atFirstStart] has restored.
    private static final String MARKERS = "restored/";

    private final ServerConfig config;
    private final Progress progress;

    /// The state that was restored.
    ///
    /// @param problems the damaged objects that were not needed after all
    public record Result(long revision, Instant time, List<String> problems) {}

    /// @throws StartException if the configuration is that of one of several initial members
    public BackupRestore(ServerConfig config, Progress progress) throws StartException {
        this.config = hasJoinAddresses(config) ? config : MemberIdentity.asInitialMember(config);
        this.progress = progress;
        if (!this.config.cluster().peers().isEmpty()) {
            throw new StartException(
                    "a backup is restored into one member, which the others join with --join:"
                            + " remove the list of initial members from the configuration",
                    null);
        }
    }

    private static boolean hasJoinAddresses(ServerConfig config) {
        return config.applicant("") != null;
    }

    /// Creates the data directory atomically.
    ///
    /// @param bump where the revisions continue
    /// @throws StartException if the directory or the bump is unsuitable
    /// @throws IOException if the backup cannot be read, or the directory cannot be written
    public Result restore(ObjectStore source, RestoreTarget target, RevisionBump bump)
            throws StartException, IOException {
        return restore(source, target, bump, _ -> {});
    }

    private Result restore(
            ObjectStore source, RestoreTarget target, RevisionBump bump, DataDirectory.Content last)
            throws StartException, IOException {
        var reader = BackupReader.open(source);
        var spans = reader.spans();
        SnapshotRestore.check(bump, spans.isEmpty() ? 0 : spans.getLast().last().revision());
        var options = new SnapshotRestore.Options(bump, Duration.ZERO, Checksum.REQUIRED);
        var member = firstMember();
        return reader.read(
                target,
                progress,
                point -> {
                    new SnapshotRestore(point, options, progress)
                            .create(config.node().dataDirectory(), member, config, last);
                    return new Result(point.revision(), point.time(), reader.problems());
                });
    }

    private InitialMember firstMember() {
        var id = config.node().id();
        var configured = ClusterId.of(config);
        return new InitialMember(
                config.cluster().id() == null ? ClusterId.unique(configured) : configured,
                id,
                new TreeMap<>(Map.of(id, config.node().advertised().toString())));
    }

    /// Restores what the section `restore` names, if this member has no data. That happens once for
    /// each cluster name. Otherwise, a member that loses its disk later would create a second
    /// cluster, with stale data, instead of joining the first. The marker is written just before
    /// the data directory is complete, so no member ever runs without it.
    public static void atFirstStart(ServerConfig config) throws StartException {
        var wanted = config.restore();
        if (wanted == null
                || !(wanted.member().isEmpty() || wanted.member().equals(config.name()))) {
            return;
        }
        try {
            var directory = config.node().dataDirectory();
            ObsoleteData.finishDiscarding(directory);
            if (DataDirectory.ownerOf(directory).isEmpty()) {
                restoreOnce(config, wanted);
            }
        } catch (IOException failure) {
            throw new StartException(
                    "cannot restore %s: %s".formatted(wanted.from().url(), failure.getMessage()),
                    failure);
        }
    }

    private static void restoreOnce(ServerConfig config, Restore wanted)
            throws StartException, IOException {
        var marker = URLEncoder.encode(config.cluster().name(), UTF_8) + ".cluster";
        try (var source = BackupStores.open(wanted.from())) {
            if (source.list(MARKERS).contains(marker)) {
                skip(config);
                return;
            }
            LOG.info("restoring {} from {}", wanted.target(), wanted.from().url());
            var result =
                    new BackupRestore(config, loggedProgress())
                            .restore(
                                    source,
                                    wanted.target(),
                                    RevisionBump.at(Instant.now()),
                                    _ -> source.put(MARKERS + marker, new byte[0]));
            result.problems().forEach(problem -> LOG.warn("in the backup, {}", problem));
            LOG.info("restored revision {}, of {}", result.revision(), result.time());
        }
    }

    private static void skip(ServerConfig config) throws StartException {
        var message =
                ("the cluster %s was restored from this backup before. To restore again, set"
                                + " another cluster.name, or run 'balsa restore'")
                        .formatted(config.cluster().name());
        if (!hasJoinAddresses(config)) {
            throw new StartException(message, null);
        }
        LOG.info("joining instead of restoring: {}", message);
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
