package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.core.Event;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.PeerMessage.SnapshotOffer;
import io.balsa.raft.net.PeerMessage.SnapshotProbe;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.limit.Permits;
import io.balsa.raft.node.limit.RateLimiter;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.File;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/// Offers the latest snapshot to members that need it, a few at a time, and serves the blocks that
/// any member requests. Runs on the transfer lane only.
///
/// A transfer runs to completion even if a newer snapshot appears, unless the receiver is
/// unresponsive for too long: part of one snapshot is useless for another. The log after it is
/// retained meanwhile. Unresponsive members do not occupy a transfer slot, so they delay no others.
final class SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    /// Further requests are dropped, and repeated later.
    private static final int QUEUED_REQUESTS_MAX = 4_096;

    private final FileSource source;
    private final PeerTransport.Link link;
    private final SnapshotTransferLimits limits;
    private final RateLimiter rateLimiter;
    private final Consumer<Event> report;
    private final Observer observer;

    /// In the order in which they get a slot.
    private final Map<MemberId, Transfer> transfers = new LinkedHashMap<>();

    /// The bulk requests that wait for the rate limit.
    private final SequencedSet<Request> queued = new LinkedHashSet<>();

    /// The members for which the local deltas turned out to be corrupt. The full snapshot may still
    /// be intact, because it does not need deltas that were merged.
    private final Set<MemberId> withCorruptDeltas = new HashSet<>();

    private Permits.Permit permit = new Permits(1).permit(() -> {});
    private Runnable onCorrupt = () -> {};
    private volatile Map<MemberId, SnapshotTransfer> progress = Map.of();

    private record Request(MemberId from, BlockRequest block) {}

    private static final class Transfer {
        final MemberId to;
        final long term;

        /// Null until it first has a slot.
        @Nullable OutgoingSnapshot snapshot;

        boolean hasSlot;
        boolean isResponsive;
        long deadline = Long.MIN_VALUE;
        int probes;

        // What the receiver last reported.
        long latestIndex;
        long arrivedBytes;

        Transfer(MemberId to, long term) {
            this.to = to;
            this.term = term;
        }

        long lastIndex() {
            return snapshot == null ? Long.MAX_VALUE : snapshot.id().last().index();
        }
    }

    SnapshotSender(
            FileSource source,
            PeerTransport.Link link,
            RateLimiter rateLimiter,
            Consumer<Event> report,
            Observer observer) {
        this.source = source;
        this.link = link;
        this.rateLimiter = rateLimiter;
        this.report = report;
        this.observer = observer;
        limits = source.limits();
    }

    /// Sends snapshots only while it holds `permit`, for which the groups of a host compete.
    void share(Permits.Permit permit) {
        this.permit = permit;
    }

    /// Calls `listener` whenever the latest full snapshot turns out to be corrupt.
    void onCorrupt(Runnable listener) {
        onCorrupt = listener;
    }

    /// The transfers in progress. Can be called on any thread.
    Map<MemberId, SnapshotTransfer> progress() {
        return progress;
    }

    void begin(MemberId to, long term) {
        var current = transfers.get(to);
        if (current == null || current.term < term) {
            cancel(to);
            transfers.put(to, new Transfer(to, term));
        }
    }

    void cancel(MemberId to) {
        var transfer = transfers.remove(to);
        if (transfer != null && transfer.snapshot != null) {
            transfer.snapshot.close();
        }
    }

    /// The log was purged up to `index`. A member that is receiving an older snapshot would need a
    /// newer one next, so its transfer restarts with that.
    void onPurged(long index) {
        for (var transfer : List.copyOf(transfers.values())) {
            if (transfer.lastIndex() < index) {
                restart(transfer);
            }
        }
    }

    private void restart(Transfer transfer) {
        cancel(transfer.to);
        begin(transfer.to, transfer.term);
    }

    void onAck(MemberId from, SnapshotAck ack, long now) {
        var transfer = transfers.get(from);
        if (transfer == null || transfer.term != ack.term()) {
            return;
        }
        var offered = transfer.snapshot == null ? null : transfer.snapshot.id();
        var isCurrent = offered != null && offered.equals(ack.id());
        if (ack.hasFailed() && (isCurrent || ack.id() == null)) {
            fail(transfer, "the receiver could not get or store it: see its log");
        } else if (isCurrent && ack.latestIndex() >= transfer.lastIndex()) {
            LOG.info("member {} has snapshot {}", from, offered);
            withCorruptDeltas.remove(from);
            observer.onTransfer(from, TransferStep.SEND_SUCCEEDED);
            cancel(from);
        } else if (isCurrent || (ack.id() == null && !transfer.hasSlot)) {
            transfer.latestIndex = ack.latestIndex();
            transfer.arrivedBytes = isCurrent ? ack.receivedBytes() : transfer.arrivedBytes;
            onHeard(transfer, now);
        }
    }

    private void onHeard(Transfer transfer, long now) {
        transfer.isResponsive = true;
        transfer.probes = 0;
        transfer.deadline = now + limits.chunkTimeoutNanos();
    }

    /// A repair is small and urgent, so it does not wait for the rate limit, but counts towards it.
    void onRequest(MemberId from, BlockRequest request, long now) {
        if (!request.isBulk()) {
            serve(from, request, null);
            return;
        }
        var transfer = transfers.get(from);
        if (transfer != null && offered(from, request) != null) {
            onHeard(transfer, now);
        }
        if (queued.size() < QUEUED_REQUESTS_MAX) {
            queued.add(new Request(from, request));
        }
    }

    private OutgoingSnapshot.@Nullable Content offered(MemberId to, BlockRequest request) {
        var transfer = transfers.get(to);
        return transfer == null || transfer.snapshot == null
                ? null
                : transfer.snapshot.content(request.file());
    }

    /// Sends what can be sent now. Returns the time of the next call.
    long run(long now) {
        List.copyOf(transfers.values()).forEach(transfer -> probeIfSilent(transfer, now));
        for (var transfer : List.copyOf(transfers.values())) {
            if (transfer.isResponsive && !transfer.hasSlot && hasFreeSlot()) {
                offer(transfer, now);
            }
        }
        while (!queued.isEmpty() && rateLimiter.isFree(now)) {
            var next = queued.removeFirst();
            var transfer = transfers.get(next.from);
            if (transfer == null || transfer.hasSlot) {
                serve(next.from, next.block, offered(next.from, next.block));
            }
        }
        if (transfers.values().stream().noneMatch(transfer -> transfer.isResponsive)) {
            permit.release();
        }
        var shown = new HashMap<MemberId, SnapshotTransfer>();
        var deadline = queued.isEmpty() ? Long.MAX_VALUE : rateLimiter.freeAt(now);
        for (var transfer : transfers.values()) {
            deadline = Math.min(deadline, Math.max(now, transfer.deadline));
            if (transfer.snapshot != null) {
                shown.put(transfer.to, transfer.snapshot.progress(transfer.arrivedBytes));
            }
        }
        progress = shown;
        return deadline;
    }

    /// A member stays responsive until a probe has timed out, because it may only have been
    /// waiting.
    private void probeIfSilent(Transfer transfer, long now) {
        if (now < transfer.deadline) {
            return;
        }
        if (transfer.probes > 0 && transfer.isResponsive) {
            LOG.info(
                    "member {} is not responding: its snapshot transfer will resume later",
                    transfer.to);
            transfer.isResponsive = false;
            transfer.hasSlot = false;
        }
        if (transfer.probes >= limits.attemptsMax()) {
            fail(transfer, "the receiver is not responding");
        } else if (!transfer.isResponsive && isObsolete(transfer)) {
            restart(transfer);
        } else {
            transfer.probes++;
            send(transfer, now);
        }
    }

    /// A receiver that has nothing of it would only have to replay more of the log, which may take
    /// more disk space than the newer state.
    private boolean isObsolete(Transfer transfer) {
        return transfer.arrivedBytes == 0 && transfer.lastIndex() < source.latestIndex();
    }

    private void send(Transfer transfer, long now) {
        transfer.deadline = now + limits.chunkTimeoutNanos();
        link.send(
                transfer.to,
                transfer.hasSlot && transfer.snapshot != null
                        ? transfer.snapshot.offer(transfer.term, limits.chunkBytes())
                        : new SnapshotProbe(transfer.term));
    }

    private boolean hasFreeSlot() {
        var used = transfers.values().stream().filter(transfer -> transfer.hasSlot).count();
        return used < limits.transfersMax() && permit.tryAcquire();
    }

    private void offer(Transfer transfer, long now) {
        try {
            if (transfer.snapshot == null) {
                transfer.snapshot = new OutgoingSnapshot(open(transfer), source);
                observer.onTransfer(transfer.to, TransferStep.SEND_STARTED);
                LOG.info("sending snapshot {} to member {}", transfer.snapshot.id(), transfer.to);
            }
            transfer.hasSlot = true;
            send(transfer, now);
        } catch (IOException e) {
            if (!(e instanceof FileSource.SnapshotChangingException)) {
                LOG.error(
                        "cannot send the latest snapshot to member {}: {}",
                        transfer.to,
                        e.getMessage());
            }
            if (e instanceof CorruptSnapshotException) {
                withCorruptDeltas.add(transfer.to);
                onCorrupt.run();
            }
            cancel(transfer.to);
            report.accept(new Event.SnapshotFailed(transfer.to)); // The core retries after a pause.
        }
    }

    /// Only the deltas that the receiver lacks, if they exist and are smaller than the whole.
    private OpenSnapshot open(Transfer transfer) throws IOException {
        OpenSnapshot file = null;
        if (transfer.latestIndex > 0 && !withCorruptDeltas.contains(transfer.to)) {
            try {
                file = source.store().openAfter(transfer.latestIndex);
            } catch (IOException e) {
                LOG.warn("cannot send deltas to member {}: {}", transfer.to, e.getMessage());
            }
        }
        file = file != null ? file : source.store().open();
        if (file == null) {
            throw new FileSource.SnapshotChangingException();
        }
        return file;
    }

    /// @param offered null to read the state machine's file as it is now
    private void serve(
            MemberId to, BlockRequest request, OutgoingSnapshot.@Nullable Content offered) {
        var files = source.files();
        if ((offered == null && files == null)
                || request.length() > Math.max(limits.chunkBytes(), StateFiles.BLOCK_BYTES_MAX)) {
            link.send(to, new Block(request, null));
            return;
        }
        var content = ByteBuffer.allocate(request.length());
        try {
            if (offered != null) {
                offered.read(request.position(), content);
            } else {
                requireNonNull(files).read(request.file(), request.position(), content);
            }
            rateLimiter.take(content.position());
            link.send(to, new Block(request, content.flip()));
        } catch (IOException e) {
            link.send(to, new Block(request, null));
            var transfer = transfers.get(to);
            if (e instanceof CorruptSnapshotException && transfer != null) {
                if (transfer.snapshot != null && !transfer.snapshot.id().isDelta()) {
                    onCorrupt.run();
                }
                withCorruptDeltas.add(to);
                fail(transfer, String.valueOf(e.getMessage()));
            }
        }
    }

    private void fail(Transfer transfer, String reason) {
        LOG.warn("sending the snapshot to member {} failed: {}", transfer.to, reason);
        observer.onTransfer(transfer.to, TransferStep.SEND_FAILED);
        cancel(transfer.to);
        report.accept(new Event.SnapshotFailed(transfer.to));
    }

    /// Closes all files. Only call this after the lane has stopped.
    void close() {
        List.copyOf(transfers.keySet()).forEach(this::cancel);
        permit.release();
    }

    /// A snapshot, its [Manifest] and its files, which stay readable while they are offered to a
    /// member. Not thread-safe.
    static final class OutgoingSnapshot implements AutoCloseable {
        private static final Logger LOG = LoggerFactory.getLogger(OutgoingSnapshot.class);

        private final OpenSnapshot snapshot;
        private final Map<String, Content> contents = new HashMap<>();
        private StateFiles.@Nullable Outgoing files;
        private @Nullable File manifest;
        private long fileBytes;

        /// Fills a buffer from a position of a file on, until it is full or the file ends.
        @FunctionalInterface
        interface Content {
            void read(long position, ByteBuffer target) throws IOException;
        }

        /// Closes `snapshot` if it fails.
        OutgoingSnapshot(OpenSnapshot snapshot, FileSource source) throws IOException {
            this.snapshot = snapshot;
            add(Manifest.fileOf(snapshot.id()), this::readSnapshot);
            try {
                files = source.openFor(snapshot);
                if (files != null) {
                    addAll(files);
                }
            } catch (IOException e) {
                close();
                throw e;
            }
        }

        /// A sector that cannot be read needs a new snapshot, like one with a wrong checksum.
        private void readSnapshot(long position, ByteBuffer target)
                throws CorruptSnapshotException {
            try {
                snapshot.read(position, target);
            } catch (IOException e) {
                throw new CorruptSnapshotException(String.valueOf(e.getMessage()));
            }
        }

        private void addAll(StateFiles.Outgoing open) throws IOException {
            for (var file : open.files()) {
                fileBytes += file.bytes();
                add(file, (position, target) -> readOrWithdraw(open, file, position, target));
            }
            var list = Manifest.encode(open.files());
            manifest = Manifest.fileOf(list);
            fileBytes += list.remaining();
            add(
                    manifest,
                    (position, target) ->
                            target.put(list.slice((int) position, target.remaining())));
        }

        private void add(File file, Content content) {
            contents.put(
                    file.name(),
                    (position, target) -> {
                        if (position > file.bytes() - target.remaining()) {
                            throw new IOException("the block is outside " + file);
                        }
                        content.read(position, target);
                    });
        }

        /// Each attempt may verify the whole file.
        private void readOrWithdraw(
                StateFiles.Outgoing open, File file, long position, ByteBuffer target)
                throws IOException {
            try {
                open.read(file, position, target);
            } catch (IOException e) {
                LOG.warn("cannot send {}, so other members must: {}", file.name(), e.getMessage());
                add(
                        file,
                        (unused, ignored) -> {
                            throw e;
                        });
                throw e;
            }
        }

        SnapshotId id() {
            return snapshot.id();
        }

        SnapshotOffer offer(long term, int blockBytesMax) {
            return new SnapshotOffer(
                    term, snapshot.id(), snapshot.metadata(), manifest, blockBytesMax);
        }

        SnapshotTransfer progress(long arrivedBytes) {
            return new SnapshotTransfer(fileBytes + snapshot.id().bytes(), arrivedBytes);
        }

        /// Null if no such file is offered.
        @Nullable Content content(String name) {
            return contents.get(name);
        }

        @Override
        public void close() {
            try (snapshot;
                    var unused = files) {
                contents.clear();
            } catch (IOException e) {
                LOG.warn("could not close a snapshot: {}", e.getMessage());
            }
        }
    }
}
