package io.balsa.raft.node.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.space.SharedDisk;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Shortens the log before the snapshot policy would, and without the usual retention: it takes a
/// snapshot, and then purges all that the snapshot covers. Runs on the event loop only.
///
/// A snapshot that has failed is repeated after a pause, or as soon as the logs have grown by a
/// portion of the disk's reserve. The new entries may have deleted what did not fit, and the rest
/// of the reserve would be gone before the pause ends.
final class LogShortening {
    private final Raft raft;
    private final SharedDisk disk;
    private final Lanes<?> lanes;
    private final Runnable wakeLoop;
    private final long retryNanos;
    private CompletableFuture<?> snapshot = completedFuture(null);
    private long retryAt;
    private long retryAtBytes;

    LogShortening(RaftSetup<?> setup, Raft raft, Lanes<?> lanes, Runnable wakeLoop) {
        disk = setup.environment().driver().disk();
        this.wakeLoop = wakeLoop;
        this.raft = raft;
        this.lanes = lanes;
        retryNanos = setup.timing().electionMaxNanos();
    }

    /// Takes the next step. Call it in every iteration for as long as the log is too long.
    ///
    /// @param isUrgent whether to purge even what a follower will need after its snapshot
    void advance(long now, boolean isUrgent, Consumer<Event> core) {
        var snapshotIndex = raft.snapshot().index();
        if (raft.purged().index() < snapshotIndex && (isUrgent || !isSendingSnapshot())) {
            core.accept(new Event.PurgeRequested(snapshotIndex));
        } else if (isDue(now) && lanes.applier().appliedIndex() > snapshotIndex) {
            retryAt = now + retryNanos;
            retryAtBytes = disk.takenBytes() + disk.portionBytes();
            snapshot = lanes.snapshots().take();
            var unused = snapshot.whenComplete((last, failure) -> wakeLoop.run());
        }
    }

    private boolean isDue(long now) {
        return snapshot.isCompletedExceptionally()
                ? now >= retryAt || disk.takenBytes() >= retryAtBytes
                : snapshot.isDone();
    }

    boolean isTakingSnapshot() {
        return !snapshot.isDone();
    }

    private boolean isSendingSnapshot() {
        return raft.followers().values().stream()
                .anyMatch(follower -> follower.phase() == FollowerProgress.Phase.SNAPSHOT);
    }
}
