package io.balsa.server.kernel.store;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Tracks whether this member has caught up with its cluster since startup, and lets requests wait
/// until it has. Thread-safe.
///
/// A member that replays its log, or the cluster's history, passes through obsolete states, such as
/// the one before authentication was enabled. No client may be served from those, nor from a
/// restored state before its revision has been bumped. Only a linearizable read shows that this is
/// over: the member may have applied more before a crash than its own log has.
final class CatchUp {
    private final Supplier<CompletableFuture<?>> linearizableRead;

    private volatile boolean wasCurrent;

    // Guarded by this.
    private boolean isReading;
    private @Nullable CompletableFuture<@Nullable Void> next;

    CatchUp(Supplier<CompletableFuture<?>> linearizableRead) {
        this.linearizableRead = linearizableRead;
    }

    boolean isDone() {
        return wasCurrent;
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
