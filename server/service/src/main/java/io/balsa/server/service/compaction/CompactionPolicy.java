package io.balsa.server.service.compaction;

import io.balsa.kv.store.KvStore;

import java.util.ArrayDeque;
import java.util.Deque;

/// Chooses the revision to compact the history at, by the configured retention alone.
public final class CompactionPolicy {
    /// The number of samples per retention period.
    private static final int SAMPLES = 10;

    /// The history may exceed its limit by one part in this many, so that compactions are rare.
    private static final int SLACK_PART = 10;

    private final Retention retention;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /// The history retention limits.
    ///
    /// @param nanos the minimum time that revisions are kept; `Long.MAX_VALUE` for unlimited
    /// @param revisions the minimum number of revisions that are kept; `Long.MAX_VALUE` for all
    public record Retention(long nanos, long revisions) {}

    /// The latest revision at a point in time.
    private record Sample(long nanos, long revision) {}

    /// The size of the history.
    ///
    /// @param compacted the first revision that can be read
    record KeyStats(long revision, long compacted) {
        static KeyStats of(KvStore store) {
            return new KeyStats(store.revision(), store.compactedRevision());
        }

        private long first() {
            return Math.max(compacted, KvStore.FIRST_REVISION);
        }
    }

    CompactionPolicy(Retention retention) {
        this.retention = retention;
    }

    /// The revision to compact at. The store may already be compacted that far.
    long target(KeyStats keyStats, long now, boolean isLeader) {
        return isLeader ? Math.max(byRevisions(keyStats), byTime(keyStats, now)) : 0;
    }

    private long byRevisions(KeyStats keyStats) {
        var over = keyStats.revision() - keyStats.first() - retention.revisions();
        return over > retention.revisions() / SLACK_PART
                ? keyStats.revision() - retention.revisions()
                : 0;
    }

    private long byTime(KeyStats keyStats, long now) {
        if (samples.isEmpty() || now - samples.getLast().nanos() >= retention.nanos() / SAMPLES) {
            samples.add(new Sample(now, keyStats.revision()));
        }
        var target = 0L;
        while (!samples.isEmpty() && now - samples.getFirst().nanos() >= retention.nanos()) {
            target = samples.removeFirst().revision();
        }
        return target;
    }
}
