package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Event;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.PeerMessage.SnapshotOffer;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Fetches the snapshot that a leader offers: its [Manifest], then what the state machine lacks of
/// those files, then the snapshot itself. Reports to the core when all of it is on disk. Runs on
/// the transfer lane only.
///
/// The snapshot becomes the latest one before the core has decided to install it. This does no
/// harm, because a snapshot contains only committed entries. If the member restarts in between, it
/// installs the snapshot then, which is why the files come first.
final class SnapshotReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    private final FileSource local;
    private final Versions.Directory directory;
    private final PeerTransport.Link link;
    private final BiFunction<MemberId, PeerMessage.BlockRequest, CompletableFuture<ByteBuffer>>
            reader;
    private final Consumer<Event> report;
    private final Observer observer;
    private @Nullable Transfer current;

    /// The latest known term. A leader of an earlier one must not interrupt a transfer.
    private long term;

    /// The last index of a snapshot that is to be replaced; 0 for none.
    private long distrustedIndex;

    SnapshotReceiver(
            FileSource local,
            Versions.Directory directory,
            PeerTransport.Link link,
            BiFunction<MemberId, PeerMessage.BlockRequest, CompletableFuture<ByteBuffer>> reader,
            Consumer<Event> report,
            Observer observer) {
        this.local = local;
        this.directory = directory;
        this.link = link;
        this.reader = reader;
        this.report = report;
        this.observer = observer;
    }

    /// Abandons a transfer of an earlier term. Its data is kept, so that it can be resumed.
    void onTerm(long latest) {
        if (latest > term) {
            term = latest;
            close();
        }
    }

    void distrustLatest() {
        distrustedIndex = local.latestIndex();
    }

    /// What this member tells a leader that it has.
    private long usableIndex() {
        var index = local.latestIndex();
        return index > 0 && index == distrustedIndex ? index - 1 : index;
    }

    void onProbe(MemberId from, long probedTerm) {
        if (probedTerm < term) {
            return; // Its offers would be ignored, so its transfer must time out.
        }
        // Deltas would continue a snapshot that is distrusted.
        var index = usableIndex() == local.latestIndex() ? usableIndex() : 0;
        link.send(from, new SnapshotAck(probedTerm, index, null, 0, false));
    }

    void onOffer(MemberId from, SnapshotOffer offer) {
        onTerm(offer.term());
        if (offer.term() < term) {
            return;
        }
        if (current == null || !current.offer.equals(offer)) {
            close();
            current = new Transfer(from, offer);
        }
        current.acknowledgedBytes = -1;
        run();
    }

    /// Call it whenever a read has completed.
    void run() {
        var transfer = current;
        if (transfer == null) {
            return;
        }
        var id = transfer.offer.id();
        try {
            if (usableIndex() < id.last().index() && !transfer.advance()) {
                if (transfer.receivedBytes() != transfer.acknowledgedBytes) {
                    transfer.acknowledge(false);
                }
                return;
            }
            close();
            transfer.acknowledge(false);
            var latest = requireNonNull(local.store().latest());
            report.accept(new Event.SnapshotReceived(transfer.leader, term, latest));
        } catch (IOException e) {
            var message =
                    "cannot receive snapshot %s from member %s: %s"
                            .formatted(id, transfer.leader, e.getMessage());
            new InstallFailure(e, id.after(), local.latestIndex())
                    .fields()
                    .log(LOG, Level.WARN, message, null);
            observer.onTransfer(transfer.leader, TransferStep.RECEIVE_FAILED);
            close();
            transfer.acknowledge(true);
        }
    }

    /// Abandons the transfer in progress. Its data is kept, so that it can be resumed.
    void close() {
        var ended = current;
        current = null;
        if (ended != null && ended.download != null) {
            ended.download.close();
        }
    }

    private enum Part {
        MANIFEST,
        FILES,
        SNAPSHOT
    }

    private final class Transfer {
        final MemberId leader;
        final SnapshotOffer offer;
        long acknowledgedBytes;
        @Nullable Download download;
        private final ByteArrayOutputStream manifest = new ByteArrayOutputStream();
        private final Deque<Part> parts = new ArrayDeque<>();
        private long finishedBytes;
        private boolean hasBegun;

        Transfer(MemberId leader, SnapshotOffer offer) {
            this.leader = leader;
            this.offer = offer;
            parts.addAll(local.files() == null ? List.of(Part.SNAPSHOT) : List.of(Part.values()));
        }

        /// Returns whether the snapshot has become the latest.
        boolean advance() throws IOException {
            if (!hasBegun) {
                hasBegun = true;
                observer.onTransfer(leader, TransferStep.RECEIVE_STARTED);
            }
            for (; !parts.isEmpty(); parts.removeFirst()) {
                var part = download != null ? download : begin(parts.getFirst());
                download = part;
                if (!part.advance()) {
                    return false;
                }
                finishedBytes += part.receivedBytes();
                download = null;
                part.close();
            }
            distrustedIndex = 0;
            observer.onTransfer(leader, TransferStep.RECEIVE_SUCCEEDED);
            LOG.info("received snapshot {} from member {}", offer.id(), leader);
            return true;
        }

        private Download begin(Part part) throws IOException {
            var limits = local.limits();
            var blockBytes = Math.min(limits.chunkBytes(), offer.blockBytesMax());
            var source =
                    new Download.Source(
                            reader, blockBytes, limits.windowBytes() / limits.chunkBytes());
            return switch (part) {
                case MANIFEST ->
                        new Download(
                                List.of(manifestFile()),
                                new InMemory(manifest),
                                List.of(leader),
                                source);
                case FILES -> {
                    var files =
                            Manifest.decode(
                                    manifestFile(), ByteBuffer.wrap(manifest.toByteArray()));
                    var target = requireNonNull(local.files()).receive(files);
                    yield new Download(files, target, members(), source);
                }
                case SNAPSHOT -> {
                    if (!offer.metadata().charter().equals(Charter.NONE)) {
                        directory.admitCharters();
                    }
                    var target =
                            new InStore(
                                    local.store().receive(offer.id(), offer.metadata()), leader);
                    yield new Download(
                            List.of(Manifest.fileOf(offer.id())), target, List.of(leader), source);
                }
            };
        }

        private File manifestFile() throws IOException {
            var file = offer.manifest();
            if (file == null) {
                throw new IOException("its state machine has no files, but this member's has");
            } else if (file.bytes() > Manifest.BYTES_MAX) {
                throw new IOException("its manifest is too large");
            }
            return file;
        }

        private List<MemberId> members() {
            var all = offer.metadata().membership().membership().members().stream();
            return Stream.concat(Stream.of(leader), all)
                    .distinct()
                    .filter(member -> !member.equals(local.member()))
                    .toList();
        }

        long receivedBytes() {
            return finishedBytes + (download == null ? 0 : download.receivedBytes());
        }

        void acknowledge(boolean hasFailed) {
            acknowledgedBytes = receivedBytes();
            link.send(
                    leader,
                    new SnapshotAck(
                            offer.term(), usableIndex(), offer.id(), acknowledgedBytes, hasFailed));
        }
    }

    private record InMemory(ByteArrayOutputStream content) implements StateFiles.Incoming {
        @Override
        public long received(File file) {
            return content.size();
        }

        @Override
        public void write(File file, ByteBuffer bytes) {
            var copy = new byte[bytes.remaining()];
            bytes.get(copy);
            content.writeBytes(copy);
        }

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }

    private final class InStore implements StateFiles.Incoming {
        private final IncomingSnapshot snapshot;
        private final MemberId leader;

        InStore(IncomingSnapshot snapshot, MemberId leader) {
            this.snapshot = snapshot;
            this.leader = leader;
        }

        @Override
        public long received(File file) {
            return snapshot.received();
        }

        @Override
        public void write(File file, ByteBuffer bytes) throws IOException {
            snapshot.write(bytes);
        }

        @Override
        public void finish() throws IOException {
            observer.onTransfer(leader, TransferStep.RECEIVE_SYNCING);
            snapshot.finish();
        }

        @Override
        public void close() {
            try {
                snapshot.close();
            } catch (IOException e) {
                LOG.warn("could not close an incoming snapshot: {}", e.getMessage());
            }
        }
    }
}
