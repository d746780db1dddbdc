package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A snapshot transfer to one member. Runs on the transfer lane only.
///
/// It begins with a probe. Whenever the receiver responds that it lacks the snapshot's files, at
/// first or after a restart, it offers those, and then continues with the snapshot.
final class OutgoingSnapshot implements AutoCloseable {
    private final MemberId to;
    private final long term;
    private final SnapshotFile file;
    private final @Nullable OutgoingFiles files;
    private final SendWindow window;

    /// The files while it is their turn.
    private @Nullable OutgoingFiles offered;

    /// How much of the files the receiver has, while it is not their turn.
    private long finishedFileBytes;

    /// @param files null if the snapshot is self-contained
    OutgoingSnapshot(
            MemberId to,
            long term,
            SnapshotFile file,
            @Nullable OutgoingFiles files,
            SnapshotTransferLimits limits) {
        this.to = to;
        this.term = term;
        this.file = file;
        this.files = files;
        window = new SendWindow(limits);
    }

    MemberId to() {
        return to;
    }

    long term() {
        return term;
    }

    SnapshotId id() {
        return file.id();
    }

    /// The last entry in the snapshot.
    long lastIndex() {
        return file.id().last().index();
    }

    /// The window of what is being sent: the files or the snapshot.
    SendWindow window() {
        return offered == null ? window : offered.window();
    }

    SnapshotTransfer progress() {
        var fileBytes = files == null ? 0 : files.offer().bytes();
        var arrived = offered == null ? finishedFileBytes : offered.window().arrived();
        return new SnapshotTransfer(fileBytes, file.id(), arrived + window.arrived());
    }

    boolean hasFiles() {
        return files != null;
    }

    boolean isSendingFiles() {
        return offered != null;
    }

    /// Whether `ack` is the first position report of a receiver that may need only deltas.
    boolean isFirst(SnapshotAck ack) {
        return !window.isKnown() && !file.id().isDelta() && ack.latestIndex() > 0;
    }

    boolean isAbout(SnapshotAck ack) {
        return ack.term() == term && ack.id().equals(file.id());
    }

    boolean isAbout(FileAck ack) {
        return offered != null && offered.offer().equals(ack.offer());
    }

    void onAck(SnapshotAck ack, long now) {
        if (ack.outcome() == Outcome.FILES_MISSING) {
            offered = files;
            window().restart();
        } else {
            var lacking = new SendWindow.Range(ack.received(), file.id().bytes());
            window.onAck(lacking, ack.outcome() == Outcome.MISSING, now);
        }
    }

    void onAck(FileAck ack, long now) {
        if (ack.outcome() == Outcome.COMPLETE) {
            finishedFileBytes = ack.offer().bytes();
            offered = null;
            window.restart();
        } else if (offered != null) {
            offered.onAck(ack, now);
        }
    }

    /// The next chunk or probe.
    PeerMessage next(long now) throws IOException {
        if (offered != null) {
            return offered.next(now);
        }
        var range = window.next(now);
        var content = ByteBuffer.allocate((int) range.bytes());
        if (content.hasRemaining()) {
            file.read(range.position(), content);
        }
        return SnapshotChunk.of(term, file.id(), file.metadata(), range.position(), content.flip());
    }

    @Override
    public void close() throws IOException {
        if (files != null) {
            files.close();
        }
        file.close();
    }
}
