package io.balsa.server.config;

import io.balsa.server.config.ServerConfig.Discovery;
import io.balsa.server.config.ServerConfig.Restore;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.backup.BackupLocation;
import io.balsa.server.service.backup.BackupSettings;
import io.balsa.server.service.backup.archive.RestoreTarget;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/// Reads the sections `backup` and `restore`.
final class BackupConfigReader {
    private static final long INTERVAL_SECONDS = 5;
    private static final long DAY_SECONDS = 86_400;
    private static final long RETENTION_SECONDS = 7 * DAY_SECONDS;
    private static final long RETENTION_SECONDS_MAX = 36_600 * DAY_SECONDS;

    private final Settings settings;

    BackupConfigReader(Settings settings) {
        this.settings = settings;
    }

    /// Null if no destination is configured.
    @Nullable BackupSettings backup() {
        var url = url("backup.url");
        var interval = seconds("interval_secs", INTERVAL_SECONDS, DAY_SECONDS);
        var retention = seconds("retention_secs", RETENTION_SECONDS, RETENTION_SECONDS_MAX);
        var location = new BackupLocation(url, settings.path("backup.key_file"));
        return url.isEmpty() ? null : new BackupSettings(location, interval, retention);
    }

    /// Null if no source is configured.
    @Nullable Restore restore(@Nullable Discovery discovery) {
        var url = url("restore.from");
        var target = target(settings.text("restore.to", ""));
        var location = new BackupLocation(url, settings.path("restore.key_file"));
        if (!url.isEmpty() && (discovery == null || discovery.joinAddresses().isEmpty())) {
            settings.addError(
                    "restore.from",
                    "restore.from requires --join and --expect, by which a member without data"
                            + " finds out whether its cluster still exists. A single member lists"
                            + " its own address, and expects 1");
        }
        return url.isEmpty() ? null : new Restore(location, target);
    }

    private String url(String key) {
        var url = settings.text(key, "").strip();
        if (url.contains("://") && !url.startsWith("s3://")) {
            settings.addError(key, key + " must be s3://BUCKET/PATH, or a directory");
        }
        return url;
    }

    private RestoreTarget target(String text) {
        try {
            if (text.matches("\\d{1,18}")) {
                return new RestoreTarget.Revision(Long.parseLong(text));
            } else if (!text.isEmpty()) {
                return new RestoreTarget.Time(Instant.parse(text));
            }
        } catch (DateTimeParseException _) {
            settings.addError(
                    "restore.to",
                    "restore.to must be a revision, or a time such as 2026-12-20T18:00:00Z");
        }
        return new RestoreTarget.Latest();
    }

    private Duration seconds(String key, long defaultValue, long max) {
        var bounds = new Bounds(1, max, key + " must be greater than 0");
        return Duration.ofSeconds(settings.number("backup." + key, defaultValue, bounds));
    }
}
