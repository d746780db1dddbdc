package io.balsa.server.kernel.space;

import static java.util.concurrent.TimeUnit.HOURS;

import java.util.function.LongUnaryOperator;

/// Chooses the revision to compact the history at, by the configured retention alone.
public final class CompactionPolicy {
    private final long revisionPeriodNanos;
    private final LongUnaryOperator lastOlderThan;
    private long revisionsDueAt;
    private long checkedAgeAt;

    /// The history retention limits. `Long.MAX_VALUE` means unlimited.
    ///
    /// @param nanos the minimum time that revisions are kept
    /// @param revisions the minimum number of revisions that are kept
    /// @param periodNanos how often `nanos` is enforced
    /// @param fitsQuota whether the oldest history goes when the quota is near: see [HistoryExcess]
    public record Retention(long nanos, long revisions, long periodNanos, boolean fitsQuota) {
        /// A retention whose history is at most a tenth older than `nanos`.
        public static Retention of(long nanos, long revisions) {
            return new Retention(nanos, revisions, nanos / 10, false);
        }

        /// All history that the quota has room for.
        public static Retention withinQuota() {
            return new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true);
        }

        /// etcd compacts once per retention, and at least once per hour.
        public static Retention asInEtcd(long nanos, long revisions) {
            return new Retention(nanos, revisions, Math.min(nanos, HOURS.toNanos(1)), false);
        }
    }

    /// The extent of the history.
    ///
    /// @param compacted the first revision that can be read
    record KeyStats(long revision, long compacted) {}

    /// @param revisionPeriodNanos how often the number of revisions is enforced. In between, a
    ///   client can finish a list in pages, and watch from its revision
    /// @param lastOlderThan the last revision that has an age in nanoseconds; 0 for none
    CompactionPolicy(long revisionPeriodNanos, LongUnaryOperator lastOlderThan, long now) {
        this.revisionPeriodNanos = revisionPeriodNanos;
        this.lastOlderThan = lastOlderThan;
        this.revisionsDueAt = now + revisionPeriodNanos;
        this.checkedAgeAt = now;
    }

    /// The revision to compact at. The store may already be compacted that far.
    long target(Retention retention, KeyStats keyStats, long now) {
        var target = 0L;
        if (now - checkedAgeAt >= retention.periodNanos()) {
            checkedAgeAt = now;
            target = lastOlderThan.applyAsLong(retention.nanos());
        }
        if (now - revisionsDueAt >= 0) {
            revisionsDueAt = now + revisionPeriodNanos;
            target = Math.max(target, keyStats.revision() - retention.revisions());
        }
        return target;
    }
}
