package io.balsa.raft.node.snapshot;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.net.PeerTransport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Reads blocks of other members' files, for a repair and for a snapshot. Thread-safe.
///
/// A read times out when its member has sent no block at all for a while, so a slow link is not
/// loaded with repetitions.
final class BlockReads {
    private final PeerTransport.Link link;
    private final long timeoutNanos;

    // Guarded by this. Futures are completed outside the lock.
    private final Set<Read> pending = new LinkedHashSet<>();

    /// The request or its response may have been lost.
    static final class NoResponseException extends IOException {
        private static final long serialVersionUID = 1;

        NoResponseException(MemberId from) {
            super("member %s is not responding".formatted(from));
        }
    }

    private static final class Read {
        final MemberId from;
        final BlockRequest request;
        final CompletableFuture<ByteBuffer> content = new CompletableFuture<>();
        long deadline;

        Read(MemberId from, BlockRequest request, long deadline) {
            this.from = from;
            this.request = request;
            this.deadline = deadline;
        }
    }

    BlockReads(PeerTransport.Link link, long timeoutNanos) {
        this.link = link;
        this.timeoutNanos = timeoutNanos;
    }

    /// The read times out only if [#expire] is called afterwards.
    CompletableFuture<ByteBuffer> read(MemberId from, BlockRequest request, long now) {
        var read = new Read(from, request, now + timeoutNanos);
        synchronized (this) {
            pending.add(read);
        }
        link.send(from, request);
        return read.content;
    }

    /// Ignores a block that was not requested.
    void onBlock(MemberId from, Block block, long now) {
        var reads = take(read -> read.from.equals(from) && read.request.equals(block.request()));
        for (var read : reads) {
            var content = block.content();
            if (content == null) {
                var message = "member %s cannot read %s".formatted(from, read.request.file());
                read.content.completeExceptionally(new IOException(message));
            } else {
                extend(from, now);
                read.content.complete(content);
            }
        }
    }

    private synchronized void extend(MemberId from, long now) {
        for (var read : pending) {
            if (read.from.equals(from)) {
                read.deadline = now + timeoutNanos;
            }
        }
    }

    private synchronized List<Read> take(Predicate<Read> condition) {
        var taken = pending.stream().filter(condition).toList();
        taken.forEach(pending::remove);
        return taken;
    }

    /// Fails the overdue reads.
    void expire(long now) {
        take(read -> now >= read.deadline)
                .forEach(read ->
                        read.content.completeExceptionally(new NoResponseException(read.from)));
    }

    /// When the next read is overdue.
    synchronized long deadline() {
        return pending.stream().mapToLong(read -> read.deadline).min().orElse(Long.MAX_VALUE);
    }

    void failAll(Exception reason) {
        take(unused -> true).forEach(read -> read.content.completeExceptionally(reason));
    }
}
