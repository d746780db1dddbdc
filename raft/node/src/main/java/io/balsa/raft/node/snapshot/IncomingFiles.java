package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.FileOffer;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Receives the [FileStream] of one offer: the list into memory, then what the state machine lacks
/// into its files. Runs on the transfer lane only.
///
/// Nothing but the files is persisted. After a restart the list is received again, and the position
/// then skips what the state machine has.
final class IncomingFiles implements AutoCloseable {
    /// The offered files, and their destination.
    private record Target(FileStream stream, StateFiles.Incoming files) {}

    private final StateFiles files;
    private final FileOffer offer;
    private final ByteBuffer list;

    /// Null until the list is complete, and after closing.
    private @Nullable Target target;

    private long position;

    /// Where the bytes end that are lacking from `position` on.
    private long lackingEnd;

    private boolean isFinished;

    IncomingFiles(StateFiles files, FileOffer offer) {
        this.files = files;
        this.offer = offer;
        list = ByteBuffer.allocate(offer.listBytes());
        lackingEnd = offer.listBytes();
    }

    FileOffer offer() {
        return offer;
    }

    /// Whether all files are durable.
    boolean isFinished() {
        return isFinished;
    }

    /// Writes what is new in `chunk`, and returns the response. Close this if it fails.
    FileAck write(FileChunk chunk) throws IOException {
        if (!isFinished) {
            if (chunk.position() > position || !chunk.isIntact()) {
                return ack(Outcome.MISSING);
            }
            writeList(chunk);
            if (!list.hasRemaining()) {
                writeFiles(chunk);
            }
        }
        return ack(isFinished ? Outcome.COMPLETE : Outcome.RECEIVED);
    }

    private FileAck ack(Outcome outcome) {
        return new FileAck(offer, position, outcome, lackingEnd - position);
    }

    private void writeList(FileChunk chunk) {
        if (list.hasRemaining() && position < chunk.end()) {
            list.put(part(chunk, offer.listBytes()));
            position = list.position();
        }
    }

    private void writeFiles(FileChunk chunk) throws IOException {
        if (target == null) {
            var stream = FileStream.parse(offer, list.duplicate().flip());
            target = new Target(stream, files.receive(stream.files()));
            advance(0);
        }
        var stream = target.stream();
        while (position < chunk.end()) {
            var index = stream.indexAt(position);
            var before = position;
            target.files().write(stream.file(index), part(chunk, stream.start(index + 1)));
            advance(index);
            if (position <= before) {
                throw new IOException("written bytes are not received: " + stream.file(index));
            }
        }
        if (position == offer.bytes()) {
            target.files().finish();
            isFinished = true;
            close();
        }
    }

    /// The content of `chunk` from the current position to `end` at most.
    private ByteBuffer part(FileChunk chunk, long end) {
        var bytes = Math.min(end, chunk.end()) - position;
        return chunk.content().slice((int) (position - chunk.position()), (int) bytes);
    }

    /// Moves to the first lacking byte, which is not before the file at `first`.
    private void advance(int first) throws IOException {
        var stream = requireNonNull(target).stream();
        var count = stream.files().size();
        for (var index = first; index < count; index++) {
            var received = received(index);
            if (received < stream.file(index).bytes()) {
                position = stream.start(index) + received;
                if (lackingEnd <= position) {
                    lackingEnd = stream.start(firstBegun(index + 1));
                }
                return;
            }
        }
        position = offer.bytes();
        lackingEnd = position;
    }

    /// The first file from `first` on that is not lacking entirely.
    private int firstBegun(int first) throws IOException {
        var count = requireNonNull(target).stream().files().size();
        var index = first;
        while (index < count && received(index) == 0) {
            index++;
        }
        return index;
    }

    private long received(int index) throws IOException {
        var open = requireNonNull(target);
        return open.files().received(open.stream().file(index));
    }

    @Override
    public void close() {
        var open = target;
        target = null;
        if (open != null) {
            open.files().close();
        }
    }
}
