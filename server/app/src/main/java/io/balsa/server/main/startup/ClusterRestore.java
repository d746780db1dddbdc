package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.FileDisk;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.raft.peer.Identity;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.Backups;
import io.balsa.server.kernel.lifecycle.Intent;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.restore.RestoredStore.InitialMember;
import io.balsa.server.kernel.restore.RestoredStore.Options;
import io.balsa.server.kernel.restore.RestoredStore.Summary;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.time.TimeMarker.RevisionBump;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ServerConfig;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Restores a continuous backup, a snapshot file or data directories into the data directory of one
/// member, as a new cluster that the other members then join. The cluster gets a new id, so no old
/// member can connect to it.
public final class ClusterRestore {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRestore.class);
    private static final long LOG_INTERVAL_NANOS = SECONDS.toNanos(10);

    private final ServerConfig config;
    private final Identity first;
    private final Options options;
    private final Progress progress;

    /// What to restore.
    ///
    /// @param locations a URL, a file or a directory; or several data directories of one cluster
    /// @param keyFile of a continuous backup; null if it has none
    /// @param checksum whether a snapshot file must have one
    public record Source(
            List<String> locations,
            @Nullable Path keyFile,
            RestoreTarget target,
            Checksum checksum) {}

    /// The state that was restored.
    ///
    /// @param time null unless it is from a continuous backup
    /// @param missing what it lacks; empty unless a partial state was accepted
    public record Result(
            long revision,
            @Nullable Instant time,
            Summary summary,
            List<String> missing,
            List<String> warnings) {
        public boolean isPartial() {
            return !missing.isEmpty() || !summary.flaws().isEmpty();
        }
    }

    private ClusterRestore(
            ServerConfig config, Identity first, Options options, Progress progress) {
        this.config = config;
        this.first = first;
        this.options = options;
        this.progress = progress;
    }

    /// Creates the data directory of a member that is not running, atomically.
    ///
    /// @throws StartException if the configuration, the directory or an option is unsuitable
    /// @throws IOException if the source cannot be read, or the directory cannot be written
    public static Result restore(
            Source source, ServerConfig configured, Options options, Progress progress)
            throws StartException, IOException {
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
        return new ClusterRestore(
                        config, new Identity(cluster, config.node().id()), options, progress)
                .restore(source);
    }

    /// Restores what the section `restore` names, for a member that would otherwise found an empty
    /// cluster.
    public static void restoreConfigured(ServerConfig config, Identity first)
            throws StartException {
        var wanted = requireNonNull(config.restore());
        var url = wanted.from().url();
        LOG.info("restoring {} from {}", wanted.target(), url);
        try {
            var source =
                    new Source(
                            List.of(url),
                            wanted.from().keyFile(),
                            wanted.target(),
                            Checksum.REQUIRED);
            var result =
                    new ClusterRestore(config, first, Options.DEFAULT, loggedProgress())
                            .restore(source);
            result.warnings().forEach(LOG::warn);
            LOG.info(
                    "restored revision {}, with {} keys",
                    result.revision(),
                    result.summary().keys());
        } catch (IOException failure) {
            var why = failure instanceof FileSystemException ? failure : failure.getMessage();
            throw new StartException("cannot restore %s: %s".formatted(url, why), failure);
        }
    }

    private Result restore(Source source) throws StartException, IOException {
        var location = source.locations.getFirst();
        var path = location.contains("://") ? null : Path.of(location);
        var isFile = path != null && Files.isRegularFile(path);
        var isData = path != null && StoppedMembers.hasData(StoppedMembers.root(path));
        if (source.locations.size() > 1 && !isData) {
            throw new IOException("only data directories can be restored together, and it is none");
        } else if (path != null && (isFile || isData)) {
            if (!(source.target instanceof RestoreTarget.Latest)) {
                throw new IOException(
                        "it has only one state: only a continuous backup is restored"
                                + " to a time or a revision");
            }
            return isFile ? fromSnapshot(path, source.checksum) : fromDirectories(source);
        } else if (path != null && !Files.exists(path) && !location.contains("@")) {
            throw new NoSuchFileException(location);
        } else if (path != null && Files.isDirectory(path.resolve("member/snap"))) {
            throw new IOException(
                    "it is a data directory of etcd, whose database may lack the"
                            + " latest writes. Restore the file of"
                            + " 'etcdctl snapshot save' or, if etcd cannot be started,"
                            + " member/snap/db with --skip-hash-check");
        }
        return fromBackup(source);
    }

    private Result fromSnapshot(Path file, Checksum checksum) throws StartException, IOException {
        try (var snapshot = SnapshotFile.open(FileDisk.openReadOnly(file), progress, checksum)) {
            var summary = create(snapshot, snapshot.cluster(), snapshot.revision());
            return new Result(snapshot.revision(), null, summary, List.of(), List.of());
        }
    }

    private Result fromDirectories(Source source) throws StartException, IOException {
        var parent = config.node().dataDirectory().toAbsolutePath().getParent();
        var scratch =
                parent != null && Files.isWritable(parent)
                        ? parent
                        : Path.of(System.getProperty("java.io.tmpdir"));
        return StoppedMembers.salvage(
                source.locations.stream().map(Path::of).toList(),
                scratch,
                progress,
                found -> {
                    if (!found.missing().isEmpty() && !options.acceptsPartial()) {
                        throw new IOException(
                                "add the directories of other members, or restore"
                                        + " the rest with --partial. Missing:\n  "
                                        + String.join("\n  ", found.missing()));
                    }
                    var revision = found.content().revision();
                    var summary = create(found.content(), found.cluster(), revision);
                    return new Result(revision, null, summary, found.missing(), List.of());
                });
    }

    private Result fromBackup(Source source) throws StartException, IOException {
        if (options.keepsRevisions()) {
            throw new IOException(
                    "a continuous backup has no history, and may lack the last"
                            + " writes: remove --keep-revisions");
        }
        var from = new BackupLocation(source.locations.getFirst(), source.keyFile);
        var query =
                new Backups.Query(
                        from, OptionalLong.empty(), source.target, options.acceptsPartial());
        return FeatureList.requireBackups().read(query, progress, this::fromState);
    }

    private Result fromState(Backups.State state) throws StartException, IOException {
        var summary = create(state.content(), state.cluster(), state.lastRevision());
        var warnings = new ArrayList<>(state.warnings().get());
        Optional.ofNullable(state.doubt()).ifPresent(warnings::add);
        return new Result(
                state.content().revision(), state.time(), summary, state.missing().get(), warnings);
    }

    /// @param lastRevision the highest that the source knows of
    private Summary create(StoreContent content, long predecessor, long lastRevision)
            throws StartException, IOException {
        if (predecessor == first.cluster()) {
            throw new StartException(
                    "the data is of a cluster with this same id, whose members must"
                            + " never connect to restored ones: change or remove cluster.id",
                    null);
        } else if (!options.keepsRevisions()) {
            var byClock = RevisionBump.at(Instant.now()).revision();
            RestoredDirectory.checkContinues(
                    requireNonNullElse(options.startRevision(), byClock), lastRevision);
        }
        var voters = new TreeMap<>(Map.of(first.member(), config.node().advertised().toString()));
        var member = new InitialMember(first.cluster(), first.member(), voters, predecessor);
        return new RestoredDirectory(content, options, progress)
                .create(config.node().dataDirectory(), member, config);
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
