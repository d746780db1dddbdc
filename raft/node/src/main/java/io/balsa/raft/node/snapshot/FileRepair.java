package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.FileRequest;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.Transport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Fetches the files that the state machine lacks from another member, without a snapshot. It tries
/// the members in turn until one has sent them all. Runs on the transfer lane only.
///
/// A snapshot takes precedence, because both use the same [FileReceiver]: it aborts a repair, and
/// none begins until its transfer has ended or stalled and the state machine has caught up with it.
final class FileRepair {
    private static final Logger LOG = LoggerFactory.getLogger(FileRepair.class);

    /// After this many chunk timeouts without a chunk, a sender is considered gone.
    static final int TIMEOUTS_MAX = 5;

    private static final String SNAPSHOT_FIRST = "this member is installing a snapshot";

    private final FileReceiver files;
    private final Transport.Link link;
    private final BooleanSupplier isRestoring;
    private final long timeoutNanos;
    private final List<CompletableFuture<MemberId>> callers = new ArrayList<>();
    private final Queue<MemberId> untried = new ArrayDeque<>();

    /// The member whose files are being fetched; null if there is no repair.
    private @Nullable MemberId source;

    private @Nullable MemberId lastTried;
    private long requestAt;
    private int requests;
    private long blockedUntil = Long.MIN_VALUE;

    /// @param isRestoring whether the state machine is behind the latest snapshot
    FileRepair(
            FileReceiver files,
            Transport.Link link,
            BooleanSupplier isRestoring,
            long timeoutNanos) {
        this.files = files;
        this.link = link;
        this.isRestoring = isRestoring;
        this.timeoutNanos = timeoutNanos;
    }

    /// Begins a repair, or joins the one in progress.
    void begin(SortedSet<MemberId> others, CompletableFuture<MemberId> caller, long now) {
        callers.add(caller);
        if (source != null) {
            return;
        }
        if (now < blockedUntil || isRestoring.getAsBoolean()) {
            fail(new IOException(SNAPSHOT_FIRST));
            return;
        }
        var last = lastTried;
        others.stream().filter(id -> last != null && id.compareTo(last) > 0).forEach(untried::add);
        others.stream().filter(id -> !untried.contains(id)).forEach(untried::add);
        tryNext("there is no other member", now);
    }

    /// @param reason why the repair has failed, if no member is left
    private void tryNext(String reason, long now) {
        files.close();
        source = untried.poll();
        if (source == null) {
            fail(new IOException("cannot fetch files: " + reason));
        } else {
            lastTried = source;
            requestAt = now;
            requests = 0;
        }
    }

    void onChunk(MemberId from, FileChunk chunk, long now) {
        if (!from.equals(source)) {
            link.send(from, FileAck.rejecting(chunk.offer()));
            return;
        }
        try {
            var ack = files.write(chunk);
            link.send(from, ack);
            requestAt = now + timeoutNanos;
            requests = 0;
            if (ack.outcome() == Outcome.COMPLETE) {
                LOG.info("fetched the lacking files from member {}", from);
                end().forEach(caller -> caller.complete(from));
            }
        } catch (IOException e) {
            LOG.warn("cannot receive files from member {}: {}", from, e.getMessage());
            link.send(from, FileAck.rejecting(chunk.offer()));
            tryNext("the transfer from member %s failed: %s".formatted(from, e.getMessage()), now);
        }
    }

    void onUnavailable(MemberId from, long now) {
        if (from.equals(source)) {
            tryNext("member %s cannot send them".formatted(from), now);
        }
    }

    /// A chunk of a snapshot or of its files has arrived.
    void yieldToSnapshot(long now) {
        blockedUntil = now + TIMEOUTS_MAX * timeoutNanos;
        if (source != null) {
            fail(new IOException(SNAPSHOT_FIRST));
        }
    }

    /// Sends the request when it is due. Returns the time of the next call.
    long run(long now) {
        if (source != null && now >= requestAt && requests == TIMEOUTS_MAX) {
            tryNext("member %s is not responding".formatted(source), now);
        }
        if (source == null) {
            return Long.MAX_VALUE;
        }
        if (now >= requestAt) {
            link.send(source, new FileRequest());
            requests++;
            requestAt = now + timeoutNanos;
        }
        return requestAt;
    }

    /// Ends the repair, if there is one.
    void fail(Exception reason) {
        end().forEach(caller -> caller.completeExceptionally(reason));
    }

    private List<CompletableFuture<MemberId>> end() {
        if (source != null) {
            files.close();
        }
        source = null;
        untried.clear();
        var waiting = List.copyOf(callers);
        callers.clear();
        return waiting;
    }
}
