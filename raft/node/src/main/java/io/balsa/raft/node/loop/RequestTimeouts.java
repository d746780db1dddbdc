package io.balsa.raft.node.loop;

import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// The request deadlines, earliest first. Completed requests are swept periodically, at amortized
/// constant cost. Runs on the event loop only.
final class RequestTimeouts {
    private static final int SWEEP_MIN = 1_024;

    /// A completed command keeps its bytes in memory until it is swept.
    private static final long SWEEP_BYTES = 4 << 20;

    private final PriorityQueue<PendingRequest> requests =
            new PriorityQueue<>(Comparator.comparingLong(PendingRequest::expiry));
    private final FutureCompleter replies;
    private int sweepAt = SWEEP_MIN;
    private long bytesSinceSweep;

    RequestTimeouts(FutureCompleter replies) {
        this.replies = replies;
    }

    void add(PendingRequest request) {
        if (request.expiry() == Long.MAX_VALUE) {
            return;
        }
        if (requests.size() >= sweepAt || bytesSinceSweep >= SWEEP_BYTES) {
            bytesSinceSweep = 0;
            requests.removeIf(PendingRequest::isDone);
            sweepAt = Math.max(SWEEP_MIN, 2 * requests.size());
        }
        requests.add(request);
        if (request instanceof PendingRequest.Command<?> command) {
            bytesSinceSweep += command.bytes();
        }
    }

    /// Fails all requests that have expired at `now`.
    ///
    /// @param leaderWait fails those that it has, because it knows that they had no effect
    void expire(long now, LeaderWait<?> leaderWait) {
        while (!requests.isEmpty() && requests.peek().expiry() <= now) {
            var late = requests.remove();
            if (!late.isDone() && !leaderWait.expire(late)) {
                replies.complete(late::expire);
            }
        }
    }

    /// Forgets completed requests as far as that is cheap, so that they cause no wake-ups.
    void dropCompleted() {
        while (!requests.isEmpty() && requests.peek().isDone()) {
            requests.remove();
        }
    }

    /// Fails all pending requests.
    void failAll(RaftException reason) {
        requests.removeIf(PendingRequest::isDone);
        replies.reject(List.copyOf(requests), reason);
        requests.clear();
    }

    long deadline() {
        return requests.isEmpty() ? Long.MAX_VALUE : requests.peek().expiry();
    }
}
