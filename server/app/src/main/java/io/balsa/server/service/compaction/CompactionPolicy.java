package io.balsa.server.service.compaction;

import io.balsa.kv.store.KvStore;

import java.util.ArrayDeque;
import java.util.Deque;

/// Decides up to which revision the history is compacted.
///
/// The leader checks the limits for revisions and time. Each member checks its own memory, because
/// one may have less than the others.
public final class CompactionPolicy {
    /// The number of samples during the retention time.
    private static final int SAMPLES = 10;

    /// The history may exceed its limit by this part before it is compacted, so that compactions
    /// are rare.
    private static final int SLACK_PART = 10;

    private final Retention retention;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /// The limits of the history.
    ///
    /// @param nanos the shortest time for which revisions are kept; `Long.MAX_VALUE` for ever
    /// @param revisions the smallest number of revisions that are kept; `Long.MAX_VALUE` for all
    /// @param bytes the largest memory of the history
    public record Retention(long nanos, long revisions, long bytes) {}

    /// The latest revision at some time.
    private record Sample(long nanos, long revision) {}

    /// The size of the history.
    ///
    /// @param compacted the first revision that can be read
    record Extent(long revision, long compacted, long bytes) {
        static Extent of(KvStore store) {
            return new Extent(store.revision(), store.compactedRevision(), store.historyBytes());
        }

        private long first() {
            return Math.max(compacted, KvStore.FIRST_REVISION);
        }
    }

    CompactionPolicy(Retention retention) {
        this.retention = retention;
    }

    /// The revision at which to compact the store. Nothing is to be done if it is compacted
    /// already.
    long target(Extent extent, long now, boolean isLeader) {
        var target = isLeader ? Math.max(byRevisions(extent), byTime(extent, now)) : 0;
        return Math.max(target, byMemory(extent));
    }

    /// The size of single revisions is not known, so the older half is removed, if necessary
    /// several times.
    private long byMemory(Extent extent) {
        return extent.bytes() > retention.bytes()
                ? extent.first() + Math.ceilDiv(extent.revision() - extent.first(), 2)
                : 0;
    }

    private long byRevisions(Extent extent) {
        var over = extent.revision() - extent.first() - retention.revisions();
        return over > retention.revisions() / SLACK_PART
                ? extent.revision() - retention.revisions()
                : 0;
    }

    private long byTime(Extent extent, long now) {
        if (samples.isEmpty() || now - samples.getLast().nanos() >= retention.nanos() / SAMPLES) {
            samples.add(new Sample(now, extent.revision()));
        }
        var target = 0L;
        while (!samples.isEmpty() && now - samples.getFirst().nanos() >= retention.nanos()) {
            target = samples.removeFirst().revision();
        }
        return target;
    }
}
