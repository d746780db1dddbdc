package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/// The request deadlines, earliest first. Those of completed requests are swept periodically, at
/// amortized constant cost. Runs on the event loop only.
final class RequestTimeouts {
    private static final int SWEEP_MIN = 64;

    private final PriorityQueue<Timeout> timeouts =
            new PriorityQueue<>(Comparator.comparingLong(timeout -> timeout.expiry));
    private final FutureCompleter replies;
    private int sweepAt = SWEEP_MIN;

    private static final class Timeout {
        final long expiry;

        /// Cleared on any thread, but not volatile: a stale value is a request that is done.
        @Nullable PendingRequest request;

        Timeout(PendingRequest request) {
            this.expiry = request.expiry();
            this.request = request;
        }

        /// Null once the request is done.
        @Nullable PendingRequest pending() {
            var held = request;
            return held == null || held.isDone() ? null : held;
        }
    }

    /// The future of a request. When it completes, its timeout lets go of the request and the
    /// result, which may be large, without waiting for a sweep.
    static class Future<T> extends CompletableFuture<T> {
        /// Not volatile: a request that completes just as this is set waits for a sweep.
        private @Nullable Timeout timeout;

        @Override
        public boolean complete(T result) {
            return forget(super.complete(result));
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            return forget(super.completeExceptionally(failure));
        }

        private boolean forget(boolean hasCompleted) {
            var own = timeout;
            if (own != null) {
                own.request = null;
            }
            return hasCompleted;
        }
    }

    RequestTimeouts(FutureCompleter replies) {
        this.replies = replies;
    }

    void add(PendingRequest request) {
        if (request.future() == null) {
            return;
        }
        if (timeouts.size() >= sweepAt) {
            timeouts.removeIf(timeout -> timeout.pending() == null);
            sweepAt = Math.max(SWEEP_MIN, 2 * timeouts.size());
        }
        var timeout = new Timeout(request);
        if (request.future() instanceof Future<?> future) {
            future.timeout = timeout;
        }
        if (!request.isDone()) {
            timeouts.add(timeout);
        }
    }

    /// Fails all requests that have expired at `now`.
    ///
    /// @param leaderWait fails those that it has, because it knows that they had no effect
    void expire(long now, LeaderWait<?> leaderWait) {
        while (!timeouts.isEmpty() && timeouts.peek().expiry <= now) {
            var late = timeouts.remove().pending();
            if (late != null && !leaderWait.expire(late)) {
                replies.complete(late::expire);
            }
        }
    }

    /// Forgets completed requests as far as that is cheap, so that they cause no wake-ups.
    void dropCompleted() {
        while (!timeouts.isEmpty() && timeouts.peek().pending() == null) {
            timeouts.remove();
        }
    }

    /// Fails all pending requests.
    void failAll(RaftException reason) {
        replies.reject(
                timeouts.stream().map(Timeout::pending).filter(Objects::nonNull).toList(), reason);
        timeouts.clear();
    }

    long deadline() {
        return timeouts.isEmpty() ? Long.MAX_VALUE : timeouts.peek().expiry;
    }
}
