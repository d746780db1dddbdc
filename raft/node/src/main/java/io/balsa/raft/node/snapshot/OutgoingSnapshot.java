package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A snapshot transfer to one member. Chunks are pipelined up to a window, and resent from the
/// receiver's position after a timeout. An unresponsive receiver only gets repeated probes for its
/// position. Runs on the transfer lane only.
final class OutgoingSnapshot implements AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final MemberId to;
    private final long term;
    private final SnapshotFile file;
    private final SnapshotTransferLimits limits;

    /// Whether the receiver has reported its position.
    private boolean isKnown;

    private boolean isProbed;
    private boolean isUnresponsive;
    private long arrived;
    private long next;

    /// The position of the last retransmission, because every later chunk reports the same gap.
    private long resentAt = -1;

    private long progressAt;
    private int attempts;

    OutgoingSnapshot(MemberId to, long term, SnapshotFile file, SnapshotTransferLimits limits) {
        this.to = to;
        this.term = term;
        this.file = file;
        this.limits = limits;
    }

    MemberId to() {
        return to;
    }

    long term() {
        return term;
    }

    /// The last entry in the snapshot.
    long lastIndex() {
        return file.id().last().index();
    }

    SnapshotTransfer progress() {
        return new SnapshotTransfer(file.id(), arrived);
    }

    /// Whether the last attempt timed out.
    boolean isUnresponsive() {
        return isUnresponsive;
    }

    SnapshotId id() {
        return file.id();
    }

    /// Whether `ack` is the first position report of a receiver that may need only deltas.
    boolean isFirst(SnapshotAck ack) {
        return !isKnown && !file.id().isDelta() && ack.latestIndex() > 0;
    }

    boolean isAbout(SnapshotAck ack) {
        return ack.term() == term && ack.id().equals(file.id());
    }

    /// The receiver has reported its position. It may have gone back after a restart.
    void onAck(SnapshotAck ack, long now) {
        var isBack = ack.received() < arrived;
        var isGap = ack.outcome() == SnapshotAck.Outcome.MISSING && ack.received() != resentAt;
        if (!isKnown || isBack || isGap) {
            next = ack.received();
            resentAt = isGap ? ack.received() : resentAt;
        }
        if (!isKnown || ack.received() != arrived) {
            progressAt = now;
            attempts = 0;
        }
        isKnown = true;
        isUnresponsive = false;
        arrived = ack.received();
        next = Math.max(next, arrived);
    }

    /// The receiver is responsive again, but all transfer slots are taken. It is probed again
    /// later.
    void defer(long now) {
        progressAt = now;
        attempts = 0;
    }

    /// After a timeout, resends from the receiver's position. Returns false after too many
    /// consecutive timeouts.
    boolean retryIfTimedOut(long now) {
        if (isWaiting() && now - progressAt >= limits.chunkTimeoutNanos()) {
            attempts++;
            progressAt = now;
            next = arrived;
            resentAt = -1;
            isProbed = false;
            isKnown = false;
            isUnresponsive = true;
        }
        return attempts < limits.attemptsMax();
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
                        && next < file.id().bytes()
                        && next + limits.chunkBytes() - arrived <= limits.windowBytes());
    }

    /// The next message.
    SnapshotChunk next(long now) throws IOException {
        if (!isProbed) {
            isProbed = true;
            progressAt = now;
            return chunk(arrived, NOTHING);
        }
        if (next == arrived) {
            progressAt = now;
        }
        var content = ByteBuffer.allocate(limits.chunkBytes());
        file.read(next, content);
        var chunk = chunk(next, content.flip().asReadOnlyBuffer());
        next += chunk.content().remaining();
        return chunk;
    }

    private SnapshotChunk chunk(long position, ByteBuffer content) {
        return SnapshotChunk.of(term, file.id(), file.metadata(), position, content);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
