package io.balsa.raft.host;

import io.balsa.raft.core.Timing;
import io.balsa.raft.node.NodeDriver;

/// How long a member's work may wait in this iteration because its host is busy: see
/// docs/internals/quiescence.md. Runs on the event loop only.
///
/// A host whose linger has reached its limit is *saturated*. Its groups get their turns so rarely
/// that they would look idle between any two writes.
final class Linger {
    private final Timing timing;
    private long nanos;
    private NodeDriver.Pace pace;

    Linger(Timing timing) {
        this.timing = timing;
        pace = new NodeDriver.Pace(0, 0, timing.heartbeatNanos());
    }

    /// Call this at the beginning of each iteration, with what the host's load suggests.
    void set(long suggestedNanos) {
        var next = Math.min(suggestedNanos, nanosMax());
        if (next != nanos) {
            nanos = next;
            pace = new NodeDriver.Pace(nanos, commitNanos(), quietNanos());
        }
    }

    NodeDriver.Pace pace() {
        return pace;
    }

    private long nanosMax() {
        return timing.heartbeatNanos() / 2;
    }

    boolean isOn() {
        return nanos > 0;
    }

    boolean isSaturated() {
        return isOn() && nanos == nanosMax();
    }

    /// How long the commit index waits for the next entries. On a saturated host, it also waits for
    /// the request to become quiescent.
    private long commitNanos() {
        return isSaturated() ? quietNanos() + nanos : nanos;
    }

    /// How long a group must be without work to count as idle, and the interval of its bookkeeping.
    /// At least a heartbeat interval.
    long quietNanos() {
        return Math.max(timing.heartbeatNanos(), isSaturated() ? timing.electionMinNanos() / 3 : 0);
    }
}
