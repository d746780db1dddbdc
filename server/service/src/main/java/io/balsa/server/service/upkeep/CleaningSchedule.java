package io.balsa.server.service.upkeep;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.raft.node.NodeTrigger;
import io.balsa.server.service.compaction.CompactionLog;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Frees the disk space of compacted history.
///
/// Cleaning cannot go beyond the latest checkpoint, so this requests one when compactions have
/// removed enough to pay for writing the index.
///
/// Each run frees one step, about 20 MB/s, plus a multiple of what clients have written since the
/// last run. The multiple grows with the dead share of the files, so cleaning overtakes any writer
/// before half of the files is dead.
final class CleaningSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(CleaningSchedule.class);

    private static final int STEPS_PER_FILE = 64;

    /// At this dead share of the files, cleaning frees as much as clients write.
    private static final double BALANCED_SHARE = 0.45;

    /// A checkpoint is worthwhile if it frees this fraction of the files, and of one full file.
    private static final int WORTHWHILE_DIVISOR = 8;

    private static final long CHECKPOINT_PAUSE_NANOS = SECONDS.toNanos(1);

    private final Upkeep files;
    private final DiskSpace space;
    private final NodeTrigger trigger;
    private final CompactionLog compactions;

    private long lastLiveBytes = Long.MAX_VALUE;
    private CompletableFuture<?> checkpoint = completedFuture(null);
    private long checkpointAt;

    /// The part of the compactions' total that a checkpoint covers, or has been requested for.
    private long coveredBytes;

    private long requestedBytes;

    CleaningSchedule(
            Upkeep files,
            DiskSpace space,
            NodeTrigger trigger,
            CompactionLog compactions,
            long now) {
        this.files = files;
        this.space = space;
        this.trigger = trigger;
        this.compactions = compactions;
        this.checkpointAt = now;
    }

    /// Returns whether there is more to do.
    boolean advance(Statistics statistics, long now) {
        var isDiskShort = space.isFull() || space.freeBytes() < statistics.bytes() / 2;
        considerCheckpoint(statistics, isDiskShort, now);
        var step = Math.ceilDiv(files.fileBytes(), STEPS_PER_FILE);
        var allowance = step + extraBytes(statistics);
        try {
            for (var left = isDiskShort ? files.fileBytes() : allowance; left > 0; left -= step) {
                if (!files.clean(step)) {
                    return !checkpoint.isDone();
                }
            }
        } catch (IOException problem) {
            LOG.warn(
                    "could not clean the revision files: {}. Retrying after the next snapshot",
                    problem.getMessage());
        }
        return true;
    }

    /// Whether a compaction waits for its checkpoint or for cleaning.
    boolean hasWork(Statistics statistics) {
        return statistics.deadBytes() > 0
                || compactions.totals().revision()
                        > Math.max(0, statistics.checkpoint().compactedRevision());
    }

    private long extraBytes(Statistics statistics) {
        var liveBytes = statistics.bytes() - statistics.deadBytes();
        var written = Math.max(0, liveBytes - lastLiveBytes);
        lastLiveBytes = Math.max(0, liveBytes);
        var deadShare = (double) statistics.deadBytes() / Math.max(1, statistics.bytes());
        return Math.min((long) (written * deadShare / BALANCED_SHARE), files.fileBytes());
    }

    private void considerCheckpoint(Statistics statistics, boolean isDiskShort, long now) {
        if (!checkpoint.isDone() || now - checkpointAt < 0) {
            return;
        }
        var compacted = compactions.totals();
        if (statistics.checkpoint().compactedRevision() >= compacted.revision()) {
            coveredBytes = compacted.bytes();
        } else if (!checkpoint.isCompletedExceptionally()) {
            coveredBytes = Math.max(coveredBytes, requestedBytes);
        }
        var base = Math.max(files.fileBytes(), isDiskShort ? 0 : statistics.bytes());
        if (compacted.bytes() - coveredBytes > base / WORTHWHILE_DIVISOR) {
            requestedBytes = compacted.bytes();
            checkpointAt = now + CHECKPOINT_PAUSE_NANOS;
            checkpoint = trigger.snapshot();
        }
    }
}
