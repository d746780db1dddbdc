package io.balsa.raft.node.snapshot;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.MemorySnapshots;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.RateLimiter;
import io.balsa.raft.node.metrics.Observer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A [SnapshotSender] with its own snapshots and no other members. The test responds to its
/// messages and controls its clock.
final class LoneSender {
    static final long SECOND = 1_000_000_000;
    static final long TERM = 3;
    static final int BYTES = 10_000;

    /// The rate limit is so high that it never delays anything.
    static final SnapshotTransferLimits LIMITS =
            new SnapshotTransferLimits(1_000, 3_000, Long.MAX_VALUE, SECOND, 3, 2);

    private record Sent(MemberId to, SnapshotChunk chunk) {}

    private final SnapshotStore store;
    private final List<Sent> sent = new ArrayList<>();
    private final List<Event> reports = new ArrayList<>();
    private final SnapshotSender sender;
    private long now = 5 * SECOND;

    LoneSender(SnapshotTransferLimits limits) {
        this(limits, new MemorySnapshots());
    }

    LoneSender(SnapshotTransferLimits limits, SnapshotStore store) {
        this.store = store;
        var rateLimiter = new RateLimiter(limits.bytesPerSecondMax(), limits.windowBytes());
        var source = new FileSource(null, store, _ -> true, limits);
        sender =
                new SnapshotSender(
                        source, new RecordingLink(), rateLimiter, reports::add, Observer.NONE);
        takeSnapshot(new EntryId(2, 9));
    }

    /// Takes a snapshot, which becomes the latest one.
    void takeSnapshot(EntryId last) {
        var membership = new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(4));
        try (var draft = store.begin(new SnapshotMetadata(last, membership))) {
            draft.stream().write(new byte[BYTES]);
            draft.finish();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    long now() {
        return now;
    }

    /// The latest snapshot.
    SnapshotId latest() {
        try (var file = requireNonNull(store.open())) {
            return file.id();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    void begin(MemberId to) {
        sender.begin(to, TERM);
    }

    long run() {
        return sender.run(now);
    }

    /// Forgets earlier messages.
    void pass(long nanos) {
        sent.clear();
        now += nanos;
        sender.run(now);
    }

    void acknowledge(MemberId from, long received, Outcome outcome) {
        acknowledge(from, new SnapshotAck(TERM, latest(), received, outcome, 0));
    }

    /// Forgets earlier messages.
    void acknowledge(MemberId from, SnapshotAck ack) {
        sent.clear();
        now++;
        sender.onAck(from, ack, now);
        sender.run(now);
    }

    /// The log now begins after the entry at `index`.
    void purge(long index) {
        sender.onPurged(index);
        sender.run(now);
    }

    Map<MemberId, SnapshotTransfer> progress() {
        return sender.progress();
    }

    List<Event> reports() {
        return reports;
    }

    List<SnapshotChunk> sentTo(MemberId to) {
        return sent.stream().filter(each -> each.to.equals(to)).map(Sent::chunk).toList();
    }

    List<Long> positions(MemberId to) {
        return sentTo(to).stream().map(SnapshotChunk::position).toList();
    }

    private final class RecordingLink implements Transport.Link {
        @Override
        public void send(MemberId to, PeerMessage message) {
            sent.add(new Sent(to, (SnapshotChunk) message));
        }

        @Override
        public void close() {}
    }
}
