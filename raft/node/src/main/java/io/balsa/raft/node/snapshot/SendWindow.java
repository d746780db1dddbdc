package io.balsa.raft.node.snapshot;

import io.balsa.raft.node.SnapshotTransferLimits;

/// Decides which bytes of a stream to send next. Chunks are pipelined up to a window, and resent
/// from the receiver's position after a timeout. An unresponsive receiver only gets repeated probes
/// for its position.
final class SendWindow {
    /// A part of the stream. An empty one to send is a probe.
    record Range(long position, long end) {
        long bytes() {
            return end - position;
        }
    }

    private final SnapshotTransferLimits limits;

    /// Whether the receiver has reported its position.
    private boolean isKnown;

    private boolean isProbed;
    private boolean isUnresponsive;
    private long arrived;
    private long next;

    /// Where the bytes end that the receiver lacks after `arrived`.
    private long end;

    /// The position of the last retransmission, because every later chunk reports the same gap.
    private long resentAt = -1;

    private long progressAt;
    private int attempts;

    SendWindow(SnapshotTransferLimits limits) {
        this.limits = limits;
    }

    /// The receiver's position.
    long arrived() {
        return arrived;
    }

    boolean isKnown() {
        return isKnown;
    }

    /// Whether the last attempt timed out.
    boolean isUnresponsive() {
        return isUnresponsive;
    }

    /// The receiver has reported what it lacks next. It may have gone back after a restart, or
    /// skipped bytes that it already has.
    ///
    /// @param hasGap whether it got a chunk beyond its position
    void onAck(Range lacking, boolean hasGap, long now) {
        var received = lacking.position();
        var isBack = received < arrived;
        var isGap = hasGap && received != resentAt;
        if (!isKnown || isBack || isGap) {
            next = received;
            resentAt = isGap ? received : resentAt;
        }
        if (!isKnown || received != arrived) {
            progressAt = now;
            attempts = 0;
        }
        isKnown = true;
        isUnresponsive = false;
        arrived = received;
        end = lacking.end();
        next = Math.max(next, arrived);
    }

    /// The receiver is responsive again, but all transfer slots are taken. It is probed again
    /// later.
    void defer(long now) {
        progressAt = now;
        attempts = 0;
    }

    /// Starts again with a probe.
    void restart() {
        probe();
        isUnresponsive = false;
        attempts = 0;
    }

    /// After a timeout, resends from the receiver's position. Returns false after too many
    /// consecutive timeouts.
    boolean retryIfTimedOut(long now) {
        if (isWaiting() && now - progressAt >= limits.chunkTimeoutNanos()) {
            attempts++;
            progressAt = now;
            probe();
            isUnresponsive = true;
        }
        return attempts < limits.attemptsMax();
    }

    private void probe() {
        next = arrived;
        resentAt = -1;
        isProbed = false;
        isKnown = false;
    }

    private boolean isWaiting() {
        return isProbed && (!isKnown || next > arrived);
    }

    /// When the current attempt times out.
    long deadline() {
        return isWaiting() ? progressAt + limits.chunkTimeoutNanos() : Long.MAX_VALUE;
    }

    /// Whether a chunk or a probe can be sent now.
    boolean isReady() {
        return !isProbed
                || (isKnown
                        && next < end
                        && next + limits.chunkBytes() - arrived <= limits.windowBytes());
    }

    /// What to send now. Only call this if [#isReady].
    Range next(long now) {
        if (!isProbed) {
            isProbed = true;
            progressAt = now;
            return new Range(arrived, arrived);
        }
        if (next == arrived) {
            progressAt = now;
        }
        var range = new Range(next, Math.min(end, next + limits.chunkBytes()));
        next = range.end();
        return range;
    }
}
