package io.balsa.server.kernel.member;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.LogTrust;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import java.util.concurrent.CompletableFuture;

/// Keeps clients away from a restarted member until it has caught up, so that they go on using the
/// other members instead of waiting here.
record RestartCatchUp(ManagedMember<?> node, ReplicatedStore store, Scheduler scheduler) {
    /// A member that is further behind does not accept its first clients yet.
    private static final long LAG_NANOS = MILLISECONDS.toNanos(100);

    private static final int SETBACKS_MAX = 3;

    /// Stops waiting once the member has made no progress for a request timeout.
    CompletableFuture<?> await() {
        var state = node.state();
        if (state.logTrust() != LogTrust.PROVEN || state.membership().voters().size() < 2) {
            return completedFuture(true);
        }
        var isTime = new CompletableFuture<Boolean>();
        completeOnceCaughtUpOrStuck(isTime, Long.MAX_VALUE, SETBACKS_MAX);
        return isTime;
    }

    /// Entries arrive while a read waits, so it reads again until that is quick, or keeps being no
    /// quicker, as with a distant leader.
    private void completeOnceCaughtUpOrStuck(
            CompletableFuture<Boolean> isTime, long bestNanos, int setbacksLeft) {
        var before = progress();
        var start = scheduler.nanoTime();
        var _ =
                store.catchUp()
                        .whenComplete((_, failure) -> {
                            var nanos = scheduler.nanoTime() - start;
                            if (failure != null && progress() > before) {
                                completeOnceCaughtUpOrStuck(isTime, Long.MAX_VALUE, SETBACKS_MAX);
                            } else if (failure == null && nanos > LAG_NANOS && setbacksLeft > 0) {
                                completeOnceCaughtUpOrStuck(
                                        isTime,
                                        Math.min(nanos, bestNanos),
                                        setbacksLeft - (nanos < bestNanos ? 0 : 1));
                            } else {
                                isTime.complete(true);
                            }
                        });
    }

    /// Grows while the member applies entries, or receives or restores a snapshot.
    private long progress() {
        var counters = node.counters();
        return node.state().appliedIndex()
                + counters.of(RaftCounter.SNAPSHOTS_RECEIVED_BYTES)
                + counters.of(RaftCounter.SNAPSHOTS_RESTORED_BYTES);
    }
}
