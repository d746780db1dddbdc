package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.node.MergePolicy;
import io.balsa.raft.node.SnapshotOptions;
import io.balsa.raft.node.SnapshotPolicy;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.server.config.Settings.Bounds;

/// Reads the `snapshot` section.
final class SnapshotConfigReader {
    private static final long HOUR_SECONDS = 3_600;
    private static final long PERIOD_SECONDS_MAX = 366 * 24 * HOUR_SECONDS;
    private static final int CHUNK_BYTES_MAX = 8 << 20;
    private static final int WINDOW_BYTES_MAX = 1 << 30;
    private static final long CHUNK_MILLIS_MAX = 600_000;
    private static final int ATTEMPTS_MAX = 1_000_000;
    private static final int TRANSFERS_MAX = 64;
    private static final int DELTAS_MAX = 1_000;
    private static final long MEGABYTE = 1 << 20;

    private final Settings settings;

    SnapshotConfigReader(Settings settings) {
        this.settings = settings;
    }

    SnapshotOptions snapshots() {
        var policy = policy();
        return new SnapshotOptions(policy, merges(policy.periodNanos()), transfer());
    }

    private MergePolicy merges(long baseAgeNanosMax) {
        var defaults = MergePolicy.DEFAULT;
        var defaultMegabytes = defaults.deltaBytesMax() / MEGABYTE;
        var megabytesMax = LimitConfigReader.BYTES_MAX / MEGABYTE;
        return new MergePolicy(
                (int) positive("snapshot.max_delta_chain", defaults.deltasMax(), DELTAS_MAX),
                MEGABYTE * positive("snapshot.max_delta_bytes_mb", defaultMegabytes, megabytesMax),
                baseAgeNanosMax);
    }

    private SnapshotPolicy policy() {
        var defaults = SnapshotPolicy.DEFAULT;
        var seconds = orNever("checkpoint_interval_secs", HOUR_SECONDS, PERIOD_SECONDS_MAX);
        return new SnapshotPolicy(
                orNever("entries_max", defaults.entriesMax(), LimitConfigReader.BYTES_MAX),
                orNever("bytes_max", defaults.bytesMax(), LimitConfigReader.BYTES_MAX),
                SECONDS.toNanos(seconds));
    }

    /// 0 means never.
    private long orNever(String key, long defaultValue, long max) {
        var bounds = new Bounds(0, max, key + " cannot be negative; 0 means never");
        var number = settings.number("snapshot." + key, defaultValue, bounds);
        return number == 0 ? Long.MAX_VALUE : number;
    }

    private SnapshotTransferLimits transfer() {
        var defaults = SnapshotTransferLimits.DEFAULT;
        var chunk =
                positive("snapshot.transfer_chunk_bytes", defaults.chunkBytes(), CHUNK_BYTES_MAX);
        var window =
                positive(
                        "snapshot.transfer_window_bytes",
                        Math.max(defaults.windowBytes(), chunk),
                        WINDOW_BYTES_MAX);
        if (window < chunk) {
            settings.addError(
                    "snapshot.transfer_window_bytes",
                    "transfer_window_bytes must be at least transfer_chunk_bytes, which is "
                            + chunk);
            window = chunk;
        }
        return new SnapshotTransferLimits(
                (int) chunk,
                (int) window,
                positive(
                        "snapshot.transfer_bytes_per_second_max",
                        defaults.bytesPerSecondMax(),
                        LimitConfigReader.BYTES_MAX),
                MILLISECONDS.toNanos(
                        positive(
                                "snapshot.transfer_chunk_timeout_ms",
                                NANOSECONDS.toMillis(defaults.chunkTimeoutNanos()),
                                CHUNK_MILLIS_MAX)),
                (int)
                        positive(
                                "snapshot.transfer_attempts_max",
                                defaults.attemptsMax(),
                                ATTEMPTS_MAX),
                (int) positive("snapshot.transfers_max", defaults.transfersMax(), TRANSFERS_MAX));
    }

    private long positive(String key, long defaultValue, long max) {
        var name = key.substring(key.indexOf('.') + 1);
        return settings.number(
                key, defaultValue, new Bounds(1, max, name + " must be greater than 0"));
    }
}
