package io.balsa.raft.node.loop;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.MemberLogger;

import java.util.Locale;

/// Detects a stalled or full disk from the progress of writes. Runs on the event loop only.
final class DiskMonitor {
    private final MemberId self;
    private final DiskWriter writer;
    private final long timeoutNanos;
    private final MemberLogger log;
    private DiskState state = DiskState.WRITABLE;

    /// The last completed write, and since when the next one has been pending.
    private long written;

    private long since;
    private boolean isWaiting;

    /// @param timeoutNanos how long a write may take before the disk counts as stalled
    DiskMonitor(MemberId self, DiskWriter writer, long timeoutNanos, MemberLogger log) {
        this.self = self;
        this.writer = writer;
        this.timeoutNanos = timeoutNanos;
        this.log = log;
    }

    /// The state of the disk at time `now`. Call this in every iteration.
    DiskState poll(long now) {
        var current = writer.written();
        if (writer.isIdle()) {
            isWaiting = false;
        } else if (!isWaiting || current != written) {
            isWaiting = true;
            since = now;
        }
        written = current;
        var next = state(now);
        if (next != state) {
            logTransition(next, now);
            state = next;
        }
        return state;
    }

    private DiskState state(long now) {
        if (writer.isFull()) {
            return DiskState.FULL;
        }
        return isWaiting && now - since >= timeoutNanos ? DiskState.STALLED : DiskState.WRITABLE;
    }

    /// The disk lane logs a full disk itself, because it knows how much space is missing.
    private void logTransition(DiskState next, long now) {
        if (next == DiskState.STALLED) {
            log.error(
                    "member {}: the disk has been stalled for {} s: {} is pending."
                            + " Until it recovers, this member does not lead, vote or"
                            + " acknowledge new entries, unless no other member can write"
                            + " either",
                    self,
                    String.format(Locale.ROOT, "%.1f", (now - since) / 1e9),
                    writer.current());
        } else if (state == DiskState.STALLED) {
            log.info("member {}: the disk has recovered; resuming normal operation", self);
        }
    }

    /// The time of the next check.
    long deadline() {
        return isWaiting && state == DiskState.WRITABLE ? since + timeoutNanos : Long.MAX_VALUE;
    }
}
