package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerMessage.Block;
import io.balsa.raft.node.PeerMessage.BlockRequest;
import io.balsa.raft.node.PeerMessage.FileAck;
import io.balsa.raft.node.PeerMessage.FileChunk;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.PeerMessage.SnapshotRequest;
import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.RateLimiter;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The transfer lane. It sends and receives snapshots and files, so that the other lanes stay fast.
public final class SnapshotTransferLane {
    /// At most this many windows of chunks may wait for the disk. Further chunks are dropped and
    /// retransmitted.
    private static final int WINDOWS_MAX = 4;

    private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Transport.Link link;
    private final FileReceiver files;
    private final BlockReads blocks;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final Lane lane;
    private final NodeRuntime runtime;
    private final long waitingBytesMax;
    private boolean hasFailed;
    private volatile boolean isClosed;

    SnapshotTransferLane(
            FileSource source,
            Transport.Link link,
            Consumer<Event> report,
            RaftSetup.Environment environment) {
        runtime = environment.runtime();
        lane = runtime.lane("transfer", this::run);
        var observer = environment.observer();
        var host = environment.hosting();
        this.link = link;
        var limits = source.limits();
        var rateLimiter =
                host == null
                        ? new RateLimiter(limits.bytesPerSecondMax(), limits.windowBytes())
                        : host.transferRate();
        sender = new SnapshotSender(source, link, rateLimiter, report, observer);
        if (host != null) {
            sender.share(host.transfers().permit(lane::wake));
        }
        blocks = new BlockReads(source.files(), link, rateLimiter, limits.chunkTimeoutNanos());
        files = new FileReceiver(source.files());
        receiver = new SnapshotReceiver(source.store(), files, link, report, observer);
        var chunks = 1 + limits.windowBytes() / limits.chunkBytes();
        waitingBytesMax = WINDOWS_MAX * (limits.windowBytes() + chunks * NodeLimits.ENTRY_BYTES);
    }

    public void send(MemberId to, long term) {
        add(() -> sender.begin(to, term));
    }

    public void cancel(MemberId to) {
        add(() -> sender.cancel(to));
    }

    /// The log was purged up to `index`.
    public void onPurged(long index) {
        add(() -> sender.onPurged(index));
    }

    public void fetch(MemberId leader, long term) {
        add(() -> link.send(leader, new SnapshotRequest(term)));
    }

    public CompletableFuture<ByteBuffer> read(MemberId from, BlockRequest request) {
        var content = blocks.read(from, request);
        lane.wake();
        if (isClosed) {
            failReads();
        }
        return content;
    }

    /// Called on transport threads.
    public void receive(MemberId from, PeerMessage.Transfer message) {
        switch (message) {
            case SnapshotChunk chunk -> addChunk(chunk, () -> receiver.onChunk(from, chunk));
            case FileChunk chunk -> addChunk(chunk, () -> receiver.onChunk(from, chunk));
            case SnapshotAck ack -> add(() -> sender.onAck(from, ack, runtime.now()));
            case FileAck ack -> add(() -> sender.onAck(from, ack, runtime.now()));
            case SnapshotRequest(var term) -> send(from, term);
            case BlockRequest request -> addChunk(request, () -> blocks.serve(from, request));
            case Block block when blocks.admitsBlock() -> add(() -> blocks.onBlock(from, block));
            case Block _ -> {}
        }
    }

    /// Queues a chunk for writing, or drops it if the queue is full.
    private void addChunk(PeerMessage chunk, Runnable write) {
        var bytes = NodeLimits.ENTRY_BYTES + chunk.bytes();
        if (waitingBytes.addAndGet(bytes) > waitingBytesMax) {
            waitingBytes.addAndGet(-bytes);
            return;
        }
        add(() -> {
            waitingBytes.addAndGet(-bytes);
            write.run();
        });
    }

    private void add(Runnable task) {
        work.add(task);
        lane.wake();
    }

    /// The progress of the snapshot for this member; null if there is none. Can be called on any
    /// thread.
    @Nullable
    public SnapshotTransfer progress(MemberId to) {
        return sender.progress().get(to);
    }

    private void run() {
        try {
            var task = work.poll();
            while (task != null && !hasFailed) {
                task.run();
                task = work.poll();
            }
            lane.wakeAt(hasFailed ? Long.MAX_VALUE : sendDue(runtime.now()));
        } catch (RuntimeException | Error e) {
            hasFailed = true;
            throw e; // Stops the member.
        }
    }

    /// Sends what is due. Returns the time of the next run.
    private long sendDue(long now) {
        return Math.min(sender.run(now), blocks.run(now));
    }

    private void failReads() {
        blocks.failAll(new RaftException.Stopped("the member has stopped", false));
    }

    public void close() {
        lane.close();
        sender.close();
        receiver.close();
        files.close();
        isClosed = true;
        failReads();
    }
}
