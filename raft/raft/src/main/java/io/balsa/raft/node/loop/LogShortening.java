package io.balsa.raft.node.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.FollowerProgress;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Shortens the log before the snapshot policy would, and without the usual retention: it takes a
/// snapshot, and then purges all that the snapshot covers. Runs on the event loop only.
final class LogShortening {
    private final Raft raft;
    private final Lanes<?> lanes;
    private final long retryNanos;
    private CompletableFuture<?> snapshot = completedFuture(null);
    private long snapshotAt = Long.MIN_VALUE;

    LogShortening(Timing timing, Raft raft, Lanes<?> lanes) {
        this.raft = raft;
        this.lanes = lanes;
        retryNanos = timing.electionMaxNanos();
    }

    /// Takes the next step. Call it in every iteration for as long as the log is too long.
    ///
    /// @param isUrgent whether to purge even what a follower will need after its snapshot
    void advance(long now, boolean isUrgent, Consumer<Event> core) {
        var snapshotIndex = raft.snapshot().index();
        if (raft.purged().index() < snapshotIndex && (isUrgent || !isSendingSnapshot())) {
            core.accept(new Event.PurgeRequested(snapshotIndex));
        } else if (snapshot.isDone()
                && now >= snapshotAt
                && lanes.applier().appliedIndex() > snapshotIndex) {
            snapshotAt = snapshot.isCompletedExceptionally() ? now + retryNanos : now;
            snapshot = lanes.snapshots().take();
        }
    }

    private boolean isSendingSnapshot() {
        return raft.followers().values().stream()
                .anyMatch(follower -> follower.phase() == FollowerProgress.Phase.SNAPSHOT);
    }
}
