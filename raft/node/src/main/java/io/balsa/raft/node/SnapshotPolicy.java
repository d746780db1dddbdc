package io.balsa.raft.node;

import java.time.Duration;

/// When a member takes a snapshot by itself: as soon as one of these is reached since the last
/// snapshot, if anything was applied. [Trigger#snapshot] takes one at any time. A large state
/// without a delta [waits longer][#isFullSnapshotDue].
///
/// Entries that were applied before a restart count. The time starts again.
///
/// @param entriesMax the number of applied entries; [Long#MAX_VALUE] for never
/// @param bytesMax the approximate size of these entries in the log; [Long#MAX_VALUE] for never
/// @param periodNanos the time, in nanoseconds; [Long#MAX_VALUE] for never
public record SnapshotPolicy(long entriesMax, long bytesMax, long periodNanos) {
    /// Takes snapshots only on request.
    public static final SnapshotPolicy MANUAL =
            new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /// Replaying this much after a restart takes about a second.
    public static final SnapshotPolicy DEFAULT =
            new SnapshotPolicy(100_000, 256L << 20, Long.MAX_VALUE);

    private static final long LARGE_BYTES = 256L << 20;
    private static final long EXPANSION_FACTOR = 4;
    private static final long DELAY_FACTOR_MAX = 10;

    public SnapshotPolicy {
        if (entriesMax <= 0 || bytesMax <= 0 || periodNanos <= 0) {
            throw new IllegalArgumentException("every bound of a snapshot policy is positive");
        }
    }

    /// Takes a snapshot after this many applied entries.
    public static SnapshotPolicy everyEntries(long entries) {
        return new SnapshotPolicy(entries, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /// The same, and also after this time.
    public SnapshotPolicy withPeriod(Duration period) {
        return new SnapshotPolicy(entriesMax, bytesMax, period.toNanos());
    }

    /// The same, and also after this many bytes of applied entries.
    public SnapshotPolicy withBytesMax(long bytes) {
        return new SnapshotPolicy(entriesMax, bytes, periodNanos);
    }

    public boolean isReached(long entries, long bytes) {
        return entries >= entriesMax || bytes >= bytesMax;
    }

    /// Is it time for a snapshot of the whole state, if the last one has `wholeBytes`?
    ///
    /// One of more than 256 MiB waits until the log is a quarter as large (Raft thesis §5.1.2), but
    /// at most ten times as long as others. Otherwise a large state would be written without a
    /// break.
    public boolean isFullSnapshotDue(long entries, long bytes, long wholeBytes) {
        return wholeBytes <= LARGE_BYTES
                || bytes >= wholeBytes / EXPANSION_FACTOR
                || isReached(entries / DELAY_FACTOR_MAX, bytes / DELAY_FACTOR_MAX);
    }
}
