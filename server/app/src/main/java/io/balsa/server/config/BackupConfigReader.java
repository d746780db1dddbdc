package io.balsa.server.config;

import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.backup.ScheduledBackups.Schedule;

import org.jspecify.annotations.Nullable;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;

/// Reads the `backup` section.
final class BackupConfigReader {
    private static final long DAY_SECONDS = 86_400;
    private static final long INTERVAL_SECONDS_MAX = 366 * DAY_SECONDS;
    private static final int KEPT = 7;
    private static final int KEPT_MAX = 1_000_000;

    private final Settings settings;

    BackupConfigReader(Settings settings) {
        this.settings = settings;
    }

    /// Null if no backup directory is configured.
    @Nullable Schedule schedule() {
        var interval = positive("interval_secs", DAY_SECONDS, INTERVAL_SECONDS_MAX);
        var kept = (int) positive("keep", KEPT, KEPT_MAX);
        var directory = settings.text("backup.dir", "");
        if (directory.isBlank()) {
            return null;
        }
        try {
            return new Schedule(Path.of(directory), Duration.ofSeconds(interval), kept);
        } catch (InvalidPathException invalid) {
            settings.addError("backup.dir", "dir is not a valid path: " + invalid.getMessage());
            return null;
        }
    }

    private long positive(String key, long defaultValue, long max) {
        return settings.number(
                "backup." + key, defaultValue, new Bounds(1, max, key + " must be greater than 0"));
    }
}
