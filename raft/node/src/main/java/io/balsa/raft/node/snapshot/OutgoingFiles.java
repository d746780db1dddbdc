package io.balsa.raft.node.snapshot;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.FileOffer;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.raft.node.StateFiles;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Files that are offered to one member, as a [FileStream]. Only the parts that the receiver
/// reports as lacking are sent. Runs on the transfer lane only.
final class OutgoingFiles implements AutoCloseable {
    private final StateFiles.Outgoing source;
    private final FileStream stream;
    private final FileOffer offer;
    private final SendWindow window;

    private OutgoingFiles(
            StateFiles.Outgoing source, FileStream stream, FileOffer offer, SendWindow window) {
        this.source = source;
        this.stream = stream;
        this.offer = offer;
        this.window = window;
    }

    static OutgoingFiles open(
            StateFiles files, long term, SnapshotId snapshot, SnapshotTransferLimits limits)
            throws IOException {
        var source = files.open();
        try {
            var stream = FileStream.of(source.files());
            var offer = stream.offer(term, snapshot);
            return new OutgoingFiles(source, stream, offer, new SendWindow(limits));
        } catch (IOException e) {
            source.close();
            throw e;
        }
    }

    FileOffer offer() {
        return offer;
    }

    SendWindow window() {
        return window;
    }

    void onAck(FileAck ack, long now) {
        var lacking = new SendWindow.Range(ack.received(), ack.received() + ack.lackingBytes());
        window.onAck(lacking, ack.outcome() == Outcome.MISSING, now);
    }

    /// The next chunk or probe.
    FileChunk next(long now) throws IOException {
        var range = window.next(now);
        var content = ByteBuffer.allocate((int) range.bytes());
        while (content.hasRemaining()) {
            read(range.position() + content.position(), content);
        }
        return FileChunk.of(offer, range.position(), content.flip());
    }

    /// Reads until `target` is full, or the list or the file at `position` ends.
    private void read(long position, ByteBuffer target) throws IOException {
        var index = stream.indexAt(position);
        if (index < 0) {
            target.put(stream.list((int) position, target.remaining()));
            return;
        }
        var bytes = (int) Math.min(target.remaining(), stream.start(index + 1) - position);
        var part = target.slice(target.position(), bytes);
        source.read(stream.file(index), position - stream.start(index), part);
        if (part.hasRemaining()) {
            throw new IOException("a file is shorter than offered: " + stream.file(index));
        }
        target.position(target.position() + bytes);
    }

    @Override
    public void close() {
        source.close();
    }
}
