package io.balsa.raft.node.loop;

import io.balsa.raft.core.Timing;
import io.balsa.raft.node.hosting.Hosting;

/// How long a member's work may wait in this iteration because its host is busy: see
/// docs/internals/quiescence.md. Runs on the event loop only.
///
/// A host whose linger has reached its limit is *saturated*. Its groups get their turns so rarely
/// that they would look idle between any two writes.
final class Linger {
    private final Hosting host;
    private final Timing timing;
    private long nanos;

    Linger(Hosting host, Timing timing) {
        this.host = host;
        this.timing = timing;
    }

    /// Call this at the beginning of each iteration.
    void poll() {
        nanos = Math.min(host.lingerNanos(), nanosMax());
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

    /// How long proposals wait for their group's batch in flight.
    long proposalNanos() {
        return nanos;
    }

    /// How long the commit index waits for the next entries. On a saturated host, it also waits for
    /// the request to become quiescent.
    long commitNanos() {
        return isSaturated() ? quietNanos() + nanos : nanos;
    }

    /// How long a group must be without work to count as idle, and the interval of its bookkeeping.
    /// At least a heartbeat interval.
    long quietNanos() {
        return Math.max(timing.heartbeatNanos(), isSaturated() ? timing.electionMinNanos() / 3 : 0);
    }
}
