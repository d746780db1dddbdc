package io.balsa.server.features.backup;

import static io.balsa.server.setting.SettingType.PATH;
import static io.balsa.server.setting.SettingType.SECONDS;
import static io.balsa.server.setting.SettingType.number;

import io.balsa.server.api.metrics.Exposition;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.Backups;
import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.backup.ContinuousBackup.BackupSettings;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.lifecycle.TimelineNames;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingValues;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/// The continuous backup. Without a `backup.url`, a member only reports that others have one.
public final class BackupFeature implements Feature {
    public static final Setting<String> URL =
            new Setting<>(
                            "backup.url",
                            BackupLocation.URL,
                            "Where the [continuous backup](backup.md) goes:"
                                    + " `s3://BUCKET/PATH`, or a directory.")
                    .or("")
                    .shared();
    public static final Setting<Duration> INTERVAL =
            new Setting<>(
                            "backup.interval_secs",
                            number(1, 86_400).map(Duration::ofSeconds),
                            "The interval between uploads.")
                    .or(5)
                    .reloadableWhileSame(URL);
    public static final Setting<Duration> RETENTION =
            new Setting<>("backup.retention_secs", SECONDS, "How far back a restore can go.")
                    .or(7 * 86_400)
                    .reloadableWhileSame(URL);
    public static final Setting<Path> KEY_FILE =
            new Setting<>(
                            "backup.key_file",
                            PATH,
                            "The age identity, or its key for writing,"
                                    + " that [encrypts](backup.md#encryption) the backup.")
                    .shared();

    /// The size at which an object is full, if the heap has room for a few.
    public static final int OBJECT_BYTES = 4 << 20;

    private final Destination destination;
    private final int objectBytes;
    private volatile @Nullable ContinuousBackup running;

    /// Opens the archive that a member writes to.
    @FunctionalInterface
    public interface Destination {
        Archive open(BackupLocation location) throws IOException;
    }

    /// Backs up to directories and to S3.
    public BackupFeature() {
        this(
                BackupFeature::openDestination,
                (int) Math.min(OBJECT_BYTES, Runtime.getRuntime().maxMemory() / 64));
    }

    /// Backs up to any store, such as a simulated one.
    public BackupFeature(Destination destination, int objectBytes) {
        this.destination = destination;
        this.objectBytes = objectBytes;
    }

    /// Null if there is no continuous backup.
    public static @Nullable BackupSettings configured(SettingValues settings) {
        var location = new BackupLocation(settings.get(URL), settings.find(KEY_FILE));
        return location.url().isEmpty()
                ? null
                : new BackupSettings(location, settings.get(INTERVAL), settings.get(RETENTION));
    }

    static Archive openDestination(BackupLocation location) throws Backups.UnusableException {
        try {
            return BackupStores.open(location);
        } catch (IOException unusable) {
            throw new Backups.UnusableException(unusable);
        }
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(URL, INTERVAL, RETENTION, KEY_FILE);
    }

    @Override
    public void verify(SettingValues settings) throws IOException {
        var configured = configured(settings);
        if (configured != null) {
            BackupStores.open(configured.location()).close();
        }
    }

    @Override
    public Backups backups() {
        return new StoredBackups();
    }

    /// The backup of the member that has started last; null if it has none.
    public @Nullable ContinuousBackup running() {
        return running;
    }

    @Override
    public RunningFeature start(FeatureContext member) throws IOException {
        var kernel = member.kernel();
        var configured = configured(member.settings());
        if (configured == null) {
            kernel.health().add(new BackupHealth(null));
            return new RunningFeature() {
                @Override
                public Map<Setting<?>, String> sharedAs() {
                    return Map.of(URL, "none", KEY_FILE, "");
                }
            };
        }
        var archive = member.resources().add(destination.open(configured.location()));
        var backup =
                new ContinuousBackup(
                                configured,
                                kernel.store(),
                                kernel.replica(),
                                kernel.time(),
                                kernel.cluster(),
                                member.nameHash(),
                                archive,
                                objectBytes,
                                kernel.runtime())
                        .start();
        running = backup;
        kernel.health().add(new BackupHealth(backup));
        kernel.compaction().keepAfter(backup::restorableRevision);
        kernel.membership()
                .checkBootstrapsWith(
                        call -> call.compute(() -> requireNoBackup(archive, kernel.cluster())));
        kernel.shutdown().beforeStop(backup::flush);
        return new Uploading(backup, configured.location().url(), kernel.health());
    }

    /// An empty cluster must not take the place of a lost one.
    private static boolean requireNoBackup(Archive backups, long cluster) throws RequestFailure {
        List<String> timelines;
        try {
            timelines = TimelineNames.namedLike(cluster, backups.timelineNames());
        } catch (IOException failure) {
            throw RequestFailure.rejected(
                    Reason.CHANGE_REJECTED,
                    "backup.url cannot be read (%s), and may hold the backup of a lost cluster"
                            .formatted(failure.getMessage()));
        }
        if (!timelines.isEmpty()) {
            throw RequestFailure.rejected(
                    Reason.CHANGE_REJECTED,
                    ("backup.url holds the backup of a cluster with this name, in %s. Restore"
                                    + " it with 'balsa restore', or set a new backup.url or"
                                    + " cluster.name")
                            .formatted(timelines));
        }
        return true;
    }

    private record Uploading(ContinuousBackup backup, String url, HealthMonitor health)
            implements RunningFeature {
        @Override
        public Map<Setting<?>, String> sharedAs() {
            return Map.of(
                    URL,
                    "hash %08x".formatted((int) Keyring.NONE.fingerprint(url)),
                    KEY_FILE,
                    backup.keyHash());
        }

        @Override
        public void reload(SettingValues changed) {
            var settings = configured(changed);
            if (settings != null) {
                backup.reload(settings);
            }
        }

        @Override
        public void writeMetrics(Exposition out) {
            var verdict = health.verdict();
            LongFunction<Number> ifKnown =
                    value -> verdict.hasBackupRevision() ? (double) value : Double.NaN;
            out.gauge("backup_age_seconds", "How far the backup is behind.")
                    .set(ifKnown.apply(verdict.getBackupAgeSeconds()));
            out.gauge(
                            "backup_oldest_timestamp_seconds",
                            "Unix time of the oldest state that can be restored.")
                    .set(ifKnown.apply(verdict.getBackupOldestUnixSeconds()));
            out.gauge("backup_revision", "The latest revision that was verified to be restorable.")
                    .set(ifKnown.apply(verdict.getBackupRevision()));
            out.gauge(
                            "backup_checked_timestamp_seconds",
                            "Unix time since which all that it needs has been read back.")
                    .set(ifKnown.apply(verdict.getBackupCheckedUnixSeconds()));
        }
    }
}
