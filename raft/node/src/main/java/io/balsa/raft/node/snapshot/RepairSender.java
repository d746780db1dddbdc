package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.FilesUnavailable;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.RateLimiter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Offers the state machine's files to members that request them for a [FileRepair]. Any member
/// does this, not only the leader. Runs on the transfer lane only, after the [SnapshotSender], so
/// it gets what that leaves of the rate limit.
final class RepairSender {
    private static final Logger LOG = LoggerFactory.getLogger(RepairSender.class);

    private final FileSource source;
    private final Transport.Link link;
    private final RateLimiter rateLimiter;
    private final SortedMap<MemberId, OutgoingFiles> active = new TreeMap<>();

    RepairSender(FileSource source, Transport.Link link, RateLimiter rateLimiter) {
        this.source = source;
        this.link = link;
        this.rateLimiter = rateLimiter;
    }

    /// Responds with a probe at once, so that the member can tell a throttled sender from one that
    /// is down.
    void onRequest(MemberId from) {
        try {
            var transfer = active.get(from);
            if (transfer == null) {
                transfer = open(from);
            }
            link.send(from, FileChunk.of(transfer.offer(), 0, ByteBuffer.allocate(0)));
        } catch (IOException e) {
            fail(from, e);
        }
    }

    private OutgoingFiles open(MemberId to) throws IOException {
        if (active.size() >= source.limits().transfersMax()) {
            throw new IOException("too many members are repairing their files");
        }
        var transfer = source.openForRepair();
        LOG.info("offering files to member {}, which is repairing its own", to);
        active.put(to, transfer);
        return transfer;
    }

    void onAck(MemberId from, FileAck ack, long now) {
        var transfer = active.get(from);
        if (transfer != null && transfer.offer().equals(ack.offer())) {
            switch (ack.outcome()) {
                case RECEIVED, MISSING -> transfer.onAck(ack, now);
                case COMPLETE, REJECTED, FILES_MISSING -> end(from);
            }
        }
    }

    /// Sends what can be sent now. Returns the time of the next call.
    long run(long now) {
        var deadline = Long.MAX_VALUE;
        for (var transfer : new TreeMap<>(active).entrySet()) {
            deadline = Math.min(deadline, send(transfer.getKey(), transfer.getValue(), now));
        }
        return deadline;
    }

    private long send(MemberId to, OutgoingFiles transfer, long now) {
        var window = transfer.window();
        try {
            if (!window.retryIfTimedOut(now)) {
                throw new IOException("the receiver is not responding");
            }
            while (window.isReady() && rateLimiter.isFree(now)) {
                var chunk = transfer.next(now);
                rateLimiter.take(chunk.bytes());
                link.send(to, chunk);
            }
            return window.isReady() ? rateLimiter.freeAt(now) : window.deadline();
        } catch (IOException e) {
            fail(to, e);
            return Long.MAX_VALUE;
        }
    }

    private void fail(MemberId to, IOException reason) {
        LOG.warn("cannot send files to member {}: {}", to, reason.getMessage());
        end(to);
        link.send(to, new FilesUnavailable());
    }

    private void end(MemberId to) {
        var transfer = active.remove(to);
        if (transfer != null) {
            transfer.close();
        }
    }

    /// Closes all files. Only call this after the lane has stopped.
    void close() {
        List.copyOf(active.keySet()).forEach(this::end);
    }
}
