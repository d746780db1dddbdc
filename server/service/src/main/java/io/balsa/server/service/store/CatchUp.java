package io.balsa.server.service.store;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.LogTrust;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Tracks whether this member has caught up with its cluster since startup, and lets requests wait
/// until it has. Thread-safe.
///
/// A member starts from its latest snapshot. Later entries are in its log, but only a leader can
/// tell which of them are committed. A member that is joining, was wiped or has discarded corrupt
/// data replays the cluster's history from the beginning. Either way it passes through
/// long-obsolete states, such as the one before authentication was enabled. No client may be served
/// from those, nor from a restored state before its revision has been bumped.
final class CatchUp {
    private final BooleanSupplier needsBump;
    private final Supplier<CompletableFuture<?>> linearizableRead;

    /// The last index of the log when that was first known to be complete; 0 until then.
    private volatile long requiredIndex;

    private volatile boolean wasCurrent;

    // Guarded by this.
    private boolean isReading;
    private @Nullable CompletableFuture<@Nullable Void> next;

    CatchUp(
            RaftState atStart,
            BooleanSupplier needsBump,
            Supplier<CompletableFuture<?>> linearizableRead) {
        this.needsBump = needsBump;
        this.linearizableRead = linearizableRead;
        noteCompleteLog(atStart);
    }

    /// Whether the member has served a linearizable read, or applied a log that is known to be
    /// complete.
    boolean isDone(Supplier<RaftState> state) {
        if (!wasCurrent) {
            var now = state.get();
            noteCompleteLog(now);
            var needed = requiredIndex;
            if (now.logTrust() == LogTrust.PROVEN
                    && needed > 0
                    && now.appliedIndex() >= needed
                    && !needsBump.getAsBoolean()) {
                wasCurrent = true;
            }
        }
        return wasCurrent;
    }

    /// A leader marks a log as proven only after sending all committed entries. The member's commit
    /// index may still be far behind them.
    private void noteCompleteLog(RaftState state) {
        if (requiredIndex == 0 && state.logTrust() == LogTrust.PROVEN) {
            requiredIndex = state.lastEntry().index();
        }
    }

    /// A linearizable read was served.
    void onCurrent() {
        wasCurrent = true;
    }

    /// Completes when the member has applied everything that was committed before this call.
    /// Callers are batched: at most one read is in flight.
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

    /// A read fails only after a full request timeout, so callers that arrived meanwhile fail with
    /// it.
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
