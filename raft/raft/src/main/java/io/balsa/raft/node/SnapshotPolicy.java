package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import java.time.Duration;

/// Decides when a member takes a snapshot automatically: as soon as one of these thresholds is
/// reached since the last snapshot, provided that anything was applied. [Trigger#snapshot] takes
/// one at any time. Full snapshots of a large state are [taken less often][#isFullSnapshotDue].
///
/// The entry and byte counts carry over a restart; the period starts again.
///
/// @param entriesMax the number of applied entries; [Long#MAX_VALUE] for never
/// @param bytesMax the approximate size of these entries in the log; [Long#MAX_VALUE] for never
/// @param periodNanos the interval, in nanoseconds; [Long#MAX_VALUE] for never
public record SnapshotPolicy(long entriesMax, long bytesMax, long periodNanos) {
    /// Takes snapshots only on request.
    public static final SnapshotPolicy MANUAL =
            new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /// Replaying this much after a restart takes about a second.
    public static final SnapshotPolicy DEFAULT =
            new SnapshotPolicy(100_000, 256L << 20, Long.MAX_VALUE);

    private static final long LARGE_BYTES = 1 << 20;
    private static final long EXPANSION_FACTOR = 4;

    public SnapshotPolicy {
        if (entriesMax <= 0 || bytesMax <= 0 || periodNanos <= 0) {
            throw new IllegalArgumentException("snapshot policy thresholds must be positive");
        }
    }

    /// Takes a snapshot after this many applied entries.
    public static SnapshotPolicy everyEntries(long entries) {
        return new SnapshotPolicy(entries, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /// Returns a copy that also takes a snapshot after this interval.
    public SnapshotPolicy withPeriod(Duration period) {
        return new SnapshotPolicy(entriesMax, bytesMax, Nanos.of(period));
    }

    /// Returns a copy that also takes a snapshot after this many bytes of applied entries.
    public SnapshotPolicy withBytesMax(long bytes) {
        return new SnapshotPolicy(entriesMax, bytes, periodNanos);
    }

    public boolean isReached(long entries, long bytes) {
        return entries >= entriesMax || bytes >= bytesMax;
    }

    /// Whether a full snapshot is due, given the size of the last one. One of more than 1 MiB is
    /// deferred until the log is a quarter of its size (Raft thesis §5.1.2). So snapshots write at
    /// most four times as much as the log does.
    public static boolean isFullSnapshotDue(long bytes, long wholeBytes) {
        return wholeBytes <= LARGE_BYTES || bytes >= wholeBytes / EXPANSION_FACTOR;
    }
}
