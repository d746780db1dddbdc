package io.balsa.server.service.compaction;

import java.util.ArrayDeque;
import java.util.Deque;

/// Chooses the revision to compact the history at, by the configured retention alone.
///
/// Only the leader compacts, but every member tracks the age of revisions, so that a new leader
/// need not start over.
public final class CompactionPolicy {
    /// The number of samples per retention period.
    private static final int SAMPLES = 10;

    private final long revisionPeriodNanos;
    private Retention retention;
    private AgedRevision expired;
    private long revisionsDueAt;

    /// The history retention limits. `Long.MAX_VALUE` means unlimited.
    ///
    /// @param nanos the minimum time that revisions are kept
    /// @param revisions the minimum number of revisions that are kept
    public record Retention(long nanos, long revisions) {}

    /// The extent of the history.
    ///
    /// @param compacted the first revision that can be read
    record KeyStats(long revision, long compacted) {}

    /// @param revisionPeriodNanos how often the number of revisions is enforced. In between, a
    ///   client can finish a list in pages, and watch from its revision
    CompactionPolicy(Retention retention, long revisionPeriodNanos, long now) {
        this.retention = retention;
        this.revisionPeriodNanos = revisionPeriodNanos;
        this.expired = new AgedRevision(retention.nanos());
        this.revisionsDueAt = now + revisionPeriodNanos;
    }

    /// Uses this retention from now on. The samples still tell the age of revisions, but one that
    /// had expired may now have to be kept.
    void follow(Retention latest) {
        if (latest.nanos() != retention.nanos()) {
            var samples = expired.samples;
            expired = new AgedRevision(latest.nanos());
            expired.samples.addAll(samples);
        }
        retention = latest;
    }

    /// The revision to compact at. The store may already be compacted that far.
    long target(KeyStats keyStats, long now, boolean isLeader) {
        var byTime = expired.at(now, keyStats.revision());
        var byRevisions = byRevisions(keyStats, now);
        return isLeader ? Math.max(byTime, byRevisions) : 0;
    }

    private long byRevisions(KeyStats keyStats, long now) {
        if (now - revisionsDueAt < 0) {
            return 0;
        }
        revisionsDueAt = now + revisionPeriodNanos;
        return Math.max(0, keyStats.revision() - retention.revisions());
    }

    /// The newest revision that is known to have a certain age.
    private static final class AgedRevision {
        private final long ageNanos;
        private final Deque<Sample> samples = new ArrayDeque<>();
        private long revision;

        /// The latest revision at a point in time.
        private record Sample(long nanos, long revision) {}

        AgedRevision(long ageNanos) {
            this.ageNanos = ageNanos;
        }

        long at(long now, long latestRevision) {
            if (samples.isEmpty() || now - samples.getLast().nanos() >= ageNanos / SAMPLES) {
                samples.add(new Sample(now, latestRevision));
            }
            while (!samples.isEmpty() && now - samples.getFirst().nanos() >= ageNanos) {
                revision = samples.removeFirst().revision();
            }
            return revision;
        }
    }
}
