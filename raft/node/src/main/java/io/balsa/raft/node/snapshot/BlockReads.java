package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.PeerMessage.Block;
import io.balsa.raft.node.PeerMessage.BlockRequest;
import io.balsa.raft.node.StateFiles;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.RateLimiter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// Reads blocks of other members' state files, and serves theirs of this member's. Neither side
/// keeps anything but the requests in flight. Runs on the transfer lane only, except for [#read].
final class BlockReads {
    private final @Nullable StateFiles files;
    private final Transport.Link link;
    private final RateLimiter rateLimiter;
    private final long timeoutNanos;
    private final Queue<Read> unsent = new ConcurrentLinkedQueue<>();

    private final AtomicInteger expectedBlocks = new AtomicInteger();

    /// In the order of their deadlines.
    private final Map<Read, Long> deadlines = new LinkedHashMap<>();

    private record Read(
            MemberId from, BlockRequest request, CompletableFuture<ByteBuffer> result) {}

    /// @param files null if the state machine has none
    BlockReads(
            @Nullable StateFiles files,
            Transport.Link link,
            RateLimiter rateLimiter,
            long timeoutNanos) {
        this.files = files;
        this.link = link;
        this.rateLimiter = rateLimiter;
        this.timeoutNanos = timeoutNanos;
    }

    /// The lane must be woken afterwards.
    CompletableFuture<ByteBuffer> read(MemberId from, BlockRequest request) {
        var read = new Read(from, request, new CompletableFuture<>());
        expectedBlocks.incrementAndGet();
        unsent.add(read);
        return read.result;
    }

    /// A repair is small and urgent, so it does not wait for the rate limit, but counts towards it.
    void serve(MemberId to, BlockRequest request) {
        var content = ByteBuffer.allocate(request.length());
        try {
            if (files == null) {
                throw new IOException("the state machine has no files");
            }
            files.read(request.file(), request.position(), content);
            rateLimiter.take(content.position());
            link.send(to, new Block(request, content.flip()));
        } catch (IOException _) {
            link.send(to, new Block(request, null));
        }
    }

    /// Whether to queue a block that has arrived: at most one for each request. Thread-safe.
    boolean admitsBlock() {
        return expectedBlocks.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
    }

    void onBlock(MemberId from, Block block) {
        for (var read : List.copyOf(deadlines.keySet())) {
            if (read.from.equals(from) && read.request.equals(block.request())) {
                var content = block.content();
                if (content == null) {
                    fail(read, "cannot read " + read.request.file());
                } else {
                    deadlines.remove(read);
                    read.result.complete(content);
                }
            }
        }
    }

    private void fail(Read read, String why) {
        deadlines.remove(read);
        read.result.completeExceptionally(
                new IOException("member %s %s".formatted(read.from, why)));
    }

    /// Sends the new requests, and fails the overdue ones. Returns the time of the next call.
    long run(long now) {
        for (var read = unsent.poll(); read != null; read = unsent.poll()) {
            deadlines.put(read, now + timeoutNanos);
            link.send(read.from, read.request);
        }
        while (!deadlines.isEmpty()) {
            var first = deadlines.entrySet().iterator().next();
            if (now < first.getValue()) {
                return first.getValue();
            }
            fail(first.getKey(), "is not responding");
        }
        return Long.MAX_VALUE;
    }

    /// Call it after the lane has stopped, on any thread.
    synchronized void failAll(Exception reason) {
        deadlines.keySet().forEach(read -> read.result.completeExceptionally(reason));
        for (var read = unsent.poll(); read != null; read = unsent.poll()) {
            read.result.completeExceptionally(reason);
        }
    }
}
