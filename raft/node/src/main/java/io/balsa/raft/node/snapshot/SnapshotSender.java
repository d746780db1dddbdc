package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.SnapshotFile;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.Permits;
import io.balsa.raft.node.hosting.RateLimiter;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.TransferStep;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Sends the latest snapshot and its files to members that need it, a few at a time and within the
/// rate limit. Runs on the transfer lane only.
///
/// A transfer runs to completion even if a newer snapshot appears, unless the receiver is
/// unresponsive for too long: part of one snapshot is useless for another. The log after it is
/// retained meanwhile. Unresponsive members do not occupy a transfer slot, so they delay no others.
final class SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    private final FileSource source;
    private final SnapshotStore store;
    private final Transport.Link link;
    private final SnapshotTransferLimits limits;
    private final Consumer<Event> report;
    private final Observer observer;

    /// At most one per member, including unresponsive ones.
    private final SortedMap<MemberId, OutgoingSnapshot> active = new TreeMap<>();

    /// The members that wait for a transfer slot, with the sending leader's term.
    private final Map<MemberId, Long> waiting = new LinkedHashMap<>();

    /// The members for which the local deltas turned out to be corrupt. The full snapshot may still
    /// be intact, because it does not need deltas that were merged.
    private final Set<MemberId> withCorruptDeltas = new HashSet<>();

    private final RateLimiter rateLimiter;
    private Permits.Permit permit = new Permits(1).permit(() -> {});
    private volatile Map<MemberId, SnapshotTransfer> progress = Map.of();

    SnapshotSender(
            FileSource source,
            Transport.Link link,
            RateLimiter rateLimiter,
            Consumer<Event> report,
            Observer observer) {
        this.source = source;
        this.link = link;
        this.rateLimiter = rateLimiter;
        this.report = report;
        this.observer = observer;
        store = source.store();
        limits = source.limits();
    }

    /// Sends snapshots only while it holds `permit`, for which the groups of a host compete.
    void share(Permits.Permit permit) {
        this.permit = permit;
    }

    /// The transfers in progress. Can be called on any thread.
    Map<MemberId, SnapshotTransfer> progress() {
        return progress;
    }

    void begin(MemberId to, long term) {
        var current = active.get(to);
        if (current == null) {
            waiting.put(to, term);
        } else if (current.term() < term) {
            end(current);
            waiting.put(to, term);
        }
    }

    void cancel(MemberId to) {
        waiting.remove(to);
        var transfer = active.get(to);
        if (transfer != null) {
            end(transfer);
        }
    }

    /// The log was purged up to `index`. A member that is receiving an older snapshot would need a
    /// newer one next, so its transfer restarts with that.
    void onPurged(long index) {
        for (var transfer : List.copyOf(active.values())) {
            if (transfer.lastIndex() < index) {
                end(transfer);
                waiting.put(transfer.to(), transfer.term());
            }
        }
    }

    void onAck(MemberId from, SnapshotAck ack, long now) {
        var transfer = active.get(from);
        if (transfer == null || !transfer.isAbout(ack)) {
            return;
        }
        switch (ack.outcome()) {
            case RECEIVED, MISSING, FILES_MISSING -> onPosition(transfer, ack, now);
            case COMPLETE -> {
                LOG.info("member {} has snapshot {}", from, ack.id());
                withCorruptDeltas.remove(from);
                observer.onTransfer(from, TransferStep.SEND_SUCCEEDED);
                end(transfer);
            }
            case REJECTED ->
                    fail(
                            transfer,
                            "the receiver is out of disk space or does not accept snapshots");
        }
    }

    private void onPosition(OutgoingSnapshot transfer, SnapshotAck ack, long now) {
        if (transfer.isSendingFiles()) {
            return; // It responds to a chunk from before that.
        }
        if (ack.outcome() == Outcome.FILES_MISSING && !transfer.hasFiles()) {
            fail(transfer, "its state machine expects files, but this member's has none");
        } else if (mustWaitForSlot(transfer)) {
            transfer.window().defer(now);
        } else if (!transfer.isFirst(ack) || !sendDeltas(transfer, ack)) {
            transfer.onAck(ack, now);
        }
    }

    void onAck(MemberId from, FileAck ack, long now) {
        var transfer = active.get(from);
        if (transfer == null || !transfer.isAbout(ack)) {
            return;
        }
        if (ack.outcome() == Outcome.REJECTED) {
            fail(transfer, "the receiver cannot write its files");
        } else if (mustWaitForSlot(transfer)) {
            transfer.window().defer(now);
        } else {
            transfer.onAck(ack, now);
        }
    }

    private boolean mustWaitForSlot(OutgoingSnapshot transfer) {
        return transfer.window().isUnresponsive() && !hasFreeSlot();
    }

    /// Switches to sending only the deltas that the receiver lacks, if they exist and are smaller
    /// than the rest of the full snapshot.
    private boolean sendDeltas(OutgoingSnapshot whole, SnapshotAck ack) {
        if (withCorruptDeltas.contains(whole.to())) {
            return false;
        }
        try {
            var deltas = store.openAfter(ack.latestIndex());
            if (deltas == null) {
                return false;
            }
            if (deltas.id().bytes() >= whole.id().bytes() - ack.received()) {
                deltas.close();
                return false;
            }
            var transfer = withFiles(whole.to(), whole.term(), deltas);
            LOG.info("member {} needs only {} of the snapshot", whole.to(), deltas.id());
            end(whole);
            active.put(whole.to(), transfer);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot send deltas to member {}: {}", whole.to(), e.getMessage());
            return false;
        }
    }

    /// Sends what can be sent now. Returns the time of the next call.
    long run(long now) {
        retryTimedOut(now);
        beginWaiting();
        var deadline = Long.MAX_VALUE;
        for (var transfer : new ArrayList<>(active.values())) {
            sendAll(transfer, now);
            deadline = Math.min(deadline, transfer.window().deadline());
        }
        if (waiting.isEmpty() && usedSlots() == 0) {
            permit.release();
        }
        publishProgress();
        return Math.min(deadline, isThrottled() ? rateLimiter.freeAt(now) : Long.MAX_VALUE);
    }

    private void retryTimedOut(long now) {
        for (var transfer : new ArrayList<>(active.values())) {
            var wasUnresponsive = transfer.window().isUnresponsive();
            if (!transfer.window().retryIfTimedOut(now)) {
                fail(transfer, "the receiver is not responding");
            } else if (transfer.window().isUnresponsive() && isObsolete(transfer)) {
                end(transfer);
                waiting.put(transfer.to(), transfer.term());
            } else if (transfer.window().isUnresponsive() && !wasUnresponsive) {
                LOG.info(
                        "member {} is not responding: its snapshot transfer will resume later",
                        transfer.to());
            }
        }
    }

    /// A receiver that has nothing of it would only have to replay more of the log, which may take
    /// more disk space than the newer state.
    private boolean isObsolete(OutgoingSnapshot transfer) {
        var latest = store.latest();
        return latest != null
                && latest.last().index() > transfer.lastIndex()
                && transfer.progress().arrivedBytes() == 0;
    }

    private boolean isThrottled() {
        return active.values().stream().anyMatch(transfer -> transfer.window().isReady());
    }

    private boolean hasFreeSlot() {
        return usedSlots() < limits.transfersMax() && permit.tryAcquire();
    }

    private long usedSlots() {
        return active.values().stream()
                .filter(transfer -> !transfer.window().isUnresponsive())
                .count();
    }

    private void beginWaiting() {
        for (var each = waiting.entrySet().iterator(); each.hasNext() && hasFreeSlot(); ) {
            var first = each.next();
            each.remove();
            open(first.getKey(), first.getValue());
        }
    }

    private void open(MemberId to, long term) {
        try {
            var file = store.open();
            if (file == null) {
                report.accept(new Event.SnapshotFailed(to));
                return;
            }
            active.put(to, withFiles(to, term, file));
            observer.onTransfer(to, TransferStep.SEND_STARTED);
            LOG.info("sending snapshot {} to member {}", file.id(), to);
        } catch (FileSource.SnapshotChangingException _) {
            report.accept(new Event.SnapshotFailed(to)); // The core retries after a pause.
        } catch (IOException e) {
            LOG.error("cannot send the latest snapshot to member {}: {}", to, e.getMessage());
            report.accept(new Event.SnapshotFailed(to));
        }
    }

    /// Closes `file` if it fails.
    private OutgoingSnapshot withFiles(MemberId to, long term, SnapshotFile file)
            throws IOException {
        try {
            return new OutgoingSnapshot(to, term, file, source.openFor(term, file.id()), limits);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private void sendAll(OutgoingSnapshot transfer, long now) {
        try {
            while (transfer.window().isReady() && rateLimiter.isFree(now)) {
                var chunk = transfer.next(now);
                rateLimiter.take(chunk.bytes());
                link.send(transfer.to(), chunk);
            }
        } catch (IOException e) {
            if (e instanceof CorruptSnapshotException && transfer.id().isDelta()) {
                withCorruptDeltas.add(transfer.to());
            }
            fail(transfer, e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    private void fail(OutgoingSnapshot transfer, String reason) {
        LOG.warn("sending the snapshot to member {} failed: {}", transfer.to(), reason);
        observer.onTransfer(transfer.to(), TransferStep.SEND_FAILED);
        end(transfer);
        report.accept(new Event.SnapshotFailed(transfer.to()));
    }

    private void end(OutgoingSnapshot transfer) {
        active.remove(transfer.to());
        try {
            transfer.close();
        } catch (IOException e) {
            LOG.warn("could not close a snapshot: {}", e.getMessage());
        }
    }

    private void publishProgress() {
        var shown = new HashMap<MemberId, SnapshotTransfer>();
        active.forEach((to, transfer) -> shown.put(to, transfer.progress()));
        progress = shown;
    }

    /// Closes all files. Only call this after the lane has stopped.
    void close() {
        List.copyOf(active.values()).forEach(this::end);
        permit.release();
    }
}
