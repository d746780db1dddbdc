package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;

/// Reads the `history` section.
final class HistoryConfigReader {
    private static final long SECONDS_MAX = 100L * 366 * 24 * 3_600;

    /// Longer than the ten minutes that Kubernetes' own compactions keep.
    private static final long NEAR_QUOTA_SECONDS = 900;

    private final Settings settings;

    HistoryConfigReader(Settings settings) {
        this.settings = settings;
    }

    Retention retention() {
        settings.rejectIfSet(
                "history.heap_percent",
                "history is on disk, and only a compaction or the retention removes it");
        var seconds = orUnlimited("retention_secs", 0, SECONDS_MAX);
        var revisions = orUnlimited("retention_revisions", 0, LimitConfigReader.BYTES_MAX);
        // A configured retention is a promise, which a default must not break.
        var isConfigured = seconds != Long.MAX_VALUE || revisions != Long.MAX_VALUE;
        var nearQuota =
                orUnlimited(
                        "retention_near_quota_secs",
                        isConfigured ? 0 : NEAR_QUOTA_SECONDS,
                        SECONDS_MAX);
        return new Retention(SECONDS.toNanos(seconds), revisions, SECONDS.toNanos(nearQuota));
    }

    /// 0 means unlimited.
    private long orUnlimited(String key, long defaultValue, long max) {
        var bounds = new Bounds(0, max, key + " cannot be negative; 0 means unlimited");
        var number = settings.number("history." + key, defaultValue, bounds);
        return number == 0 ? Long.MAX_VALUE : number;
    }
}
