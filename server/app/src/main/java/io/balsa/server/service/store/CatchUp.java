package io.balsa.server.service.store;

import io.balsa.raft.core.LogTrust;
import io.balsa.raft.node.RaftState;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Knows whether this member has caught up with its cluster since it started, and lets requests
/// wait until it has. Thread-safe.
///
/// A member starts with its newest snapshot. Later entries are in its log, but only a leader can
/// say which of them are committed. A member that joins, was wiped or has removed damaged data
/// replays the cluster's history from the beginning. In either case it passes through states that
/// the cluster has long left, such as the one before authentication was enabled. No client may be
/// served from those.
final class CatchUp {
    /// The last entry of the log at the start; 0 if the log may have been incomplete.
    private final long lastIndexAtStart;

    private final Supplier<CompletableFuture<?>> linearizableRead;
    private volatile boolean wasCurrent;

    // Guarded by this.
    private boolean isReading;
    private @Nullable CompletableFuture<@Nullable Void> next;

    CatchUp(RaftState atStart, Supplier<CompletableFuture<?>> linearizableRead) {
        this.lastIndexAtStart =
                atStart.logTrust() == LogTrust.PROVEN ? atStart.lastEntry().index() : 0;
        this.linearizableRead = linearizableRead;
    }

    /// Has the member served a linearizable read, or applied a log that is known to be complete?
    boolean isDone(Supplier<RaftState> state) {
        if (!wasCurrent) {
            var now = state.get();
            // A leader proves a log only after it has sent everything that was committed.
            var needed = lastIndexAtStart > 0 ? lastIndexAtStart : now.commitIndex();
            if (now.logTrust() == LogTrust.PROVEN && needed > 0 && now.appliedIndex() >= needed) {
                wasCurrent = true;
            }
        }
        return wasCurrent;
    }

    /// A linearizable read was served.
    void onCurrent() {
        wasCurrent = true;
    }

    /// Completes when the member has applied everything that was committed before this call.
    /// However many callers wait, one read is in progress at a time.
    CompletableFuture<?> await() {
        CompletableFuture<@Nullable Void> round;
        synchronized (this) {
            round = next == null ? new CompletableFuture<>() : next;
            if (isReading) {
                next = round;
                return round;
            }
            isReading = true;
        }
        read(round);
        return round;
    }

    private void read(CompletableFuture<@Nullable Void> round) {
        var _ = linearizableRead.get().whenComplete((_, failure) -> onRead(round, failure));
    }

    /// A read fails after a whole request timeout, so those who came meanwhile fail with it.
    private void onRead(CompletableFuture<@Nullable Void> round, @Nullable Throwable failure) {
        CompletableFuture<@Nullable Void> following;
        synchronized (this) {
            following = next;
            next = null;
            isReading = following != null && failure == null;
        }
        if (failure == null) {
            onCurrent();
            round.complete(null);
            if (following != null) {
                read(following);
            }
        } else {
            round.completeExceptionally(failure);
            if (following != null) {
                following.completeExceptionally(failure);
            }
        }
    }
}
