package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;

/// Reads the `history` section.
final class HistoryConfigReader {
    private static final long SECONDS_MAX = 100L * 366 * 24 * 3_600;

    private final Settings settings;

    HistoryConfigReader(Settings settings) {
        this.settings = settings;
    }

    Retention retention() {
        settings.rejectIfSet(
                "history.heap_percent",
                "history is on disk, and only a compaction or the retention removes it");
        var seconds = orUnlimited("retention_secs", SECONDS_MAX);
        var revisions = orUnlimited("retention_revisions", LimitConfigReader.BYTES_MAX);
        return new Retention(SECONDS.toNanos(seconds), revisions);
    }

    /// 0 means unlimited.
    private long orUnlimited(String key, long max) {
        var bounds = new Bounds(0, max, key + " cannot be negative; 0 means unlimited");
        var number = settings.number("history." + key, 0, bounds);
        return number == 0 ? Long.MAX_VALUE : number;
    }
}
