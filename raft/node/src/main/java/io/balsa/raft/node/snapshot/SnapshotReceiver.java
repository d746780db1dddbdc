package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.snapshot.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.TransferStep;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.function.Consumer;

/// Receives a snapshot, chunk by chunk, and reports to the core when all of it is on disk. Runs on
/// the transfer lane only.
///
/// The snapshot becomes the latest one before the core has decided to install it. This does no
/// harm, because a snapshot contains only committed entries. If the member restarts in between, it
/// installs the snapshot then.
///
/// So the files that a snapshot refers to must be durable before that. No chunk of it is accepted
/// until they are, whatever the sender believes.
final class SnapshotReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    private final SnapshotStore store;
    private final FileReceiver files;
    private final Transport.Link link;
    private final Consumer<Event> report;
    private final Observer observer;
    private @Nullable IncomingSnapshot incoming;

    /// The highest term of any chunk. Leaders of earlier terms must not interrupt the current
    /// leader's transfer.
    private long term;

    /// The term of the transfer in progress, which may span several files; 0 if there is none.
    private long receivingTerm;

    SnapshotReceiver(
            SnapshotStore store,
            FileReceiver files,
            Transport.Link link,
            Consumer<Event> report,
            Observer observer) {
        this.store = store;
        this.files = files;
        this.link = link;
        this.report = report;
        this.observer = observer;
    }

    void onChunk(MemberId from, SnapshotChunk chunk) {
        if (chunk.term() < term) {
            return;
        }
        term = chunk.term();
        var latest = store.latest();
        if (latest != null && latest.last().index() >= chunk.id().last().index()) {
            acknowledge(from, chunk, chunk.id().bytes(), Outcome.COMPLETE);
            report.accept(new Event.SnapshotReceived(from, chunk.term(), latest));
            return;
        }
        onReceiving(from);
        if (!files.hasFilesOf(chunk.term(), chunk.id())) {
            acknowledge(from, chunk, 0, Outcome.FILES_MISSING);
            return;
        }
        try {
            receive(from, chunk);
        } catch (IOException e) {
            logFailure(from, chunk, e);
            onEnd(from, TransferStep.RECEIVE_FAILED);
            drop();
            acknowledge(from, chunk, 0, Outcome.REJECTED);
        }
    }

    /// A chunk of the files that `snapshot` refers to.
    void onChunk(MemberId from, FileChunk chunk) {
        var offer = chunk.offer();
        var snapshot = offer.snapshot();
        if (offer.term() < term) {
            return;
        }
        term = offer.term();
        if (latestIndex() >= snapshot.last().index()) {
            link.send(from, new FileAck(offer, offer.bytes(), Outcome.COMPLETE, 0));
            return;
        }
        onReceiving(from);
        try {
            link.send(from, files.write(chunk));
        } catch (IOException e) {
            LOG.warn(
                    "cannot receive the files of snapshot {} from member {}: {}",
                    snapshot,
                    from,
                    e.getMessage());
            onEnd(from, TransferStep.RECEIVE_FAILED);
            link.send(from, FileAck.rejecting(offer));
        }
    }

    private void onReceiving(MemberId from) {
        if (receivingTerm != term) {
            receivingTerm = term;
            observer.onTransfer(from, TransferStep.RECEIVE_STARTED);
        }
    }

    private void onEnd(MemberId from, TransferStep step) {
        receivingTerm = 0;
        observer.onTransfer(from, step);
    }

    private void logFailure(MemberId from, SnapshotChunk chunk, IOException reason) {
        var message =
                "cannot receive snapshot %s from member %s: %s"
                        .formatted(chunk.id(), from, reason.getMessage());
        new InstallFailure(reason, chunk.id().after(), latestIndex())
                .fields()
                .log(LOG, Level.WARN, message, null);
    }

    private void receive(MemberId from, SnapshotChunk chunk) throws IOException {
        var partial = partialOf(chunk);
        var content = chunk.content();
        if (chunk.position() > partial.received() || !chunk.isIntact()) {
            acknowledge(from, chunk, partial.received(), Outcome.MISSING);
            return;
        }
        if (chunk.position() == partial.received() && content.hasRemaining()) {
            partial.write(content.duplicate());
        }
        if (partial.received() < chunk.id().bytes()) {
            acknowledge(from, chunk, partial.received(), Outcome.RECEIVED);
            return;
        }
        observer.onTransfer(from, TransferStep.RECEIVE_SYNCING);
        partial.finish();
        onEnd(from, TransferStep.RECEIVE_SUCCEEDED);
        drop();
        LOG.info("received snapshot {} from member {}", chunk.id(), from);
        acknowledge(from, chunk, chunk.id().bytes(), Outcome.COMPLETE);
        report.accept(new Event.SnapshotReceived(from, chunk.term(), chunk.metadata()));
    }

    private IncomingSnapshot partialOf(SnapshotChunk chunk) throws IOException {
        if (incoming == null || !incoming.id().equals(chunk.id())) {
            drop();
            incoming = store.receive(chunk.id(), chunk.metadata());
        }
        return incoming;
    }

    private void acknowledge(MemberId to, SnapshotChunk chunk, long received, Outcome outcome) {
        link.send(to, new SnapshotAck(chunk.term(), chunk.id(), received, outcome, latestIndex()));
    }

    private long latestIndex() {
        var latest = store.latest();
        return latest == null ? 0 : latest.last().index();
    }

    /// Closes the transfer in progress. Its data is kept, so that it can be resumed.
    private void drop() {
        var ended = incoming;
        incoming = null;
        try {
            if (ended != null) {
                ended.close();
            }
        } catch (IOException e) {
            LOG.warn("could not close an incoming snapshot: {}", e.getMessage());
        }
    }

    /// Closes the file. Only call this after the lane has stopped.
    void close() {
        drop();
    }
}
