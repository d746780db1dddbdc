package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotChunk;
import io.balsa.raft.node.RaftState.SnapshotTransfer;
import io.balsa.raft.node.SnapshotTransferLimits;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.Nullable;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The transfer lane. It sends and receives snapshots, so that the other lanes stay fast.
public final class SnapshotTransferLane {
    /// At most this many windows of chunks may wait for the disk. Further chunks are dropped and
    /// retransmitted.
    private static final int WINDOWS_MAX = 4;

    private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final Lane lane;
    private final NodeRuntime runtime;
    private final long waitingBytesMax;
    private boolean hasFailed;

    SnapshotTransferLane(
            SnapshotStore store,
            Transport.Link link,
            SnapshotTransferLimits limits,
            Consumer<Event> report,
            NodeRuntime runtime) {
        sender = new SnapshotSender(store, link, limits, report);
        receiver = new SnapshotReceiver(store, link, report);
        this.runtime = runtime;
        var chunks = 1 + limits.windowBytes() / limits.chunkBytes();
        waitingBytesMax = WINDOWS_MAX * (limits.windowBytes() + chunks * NodeLimits.ENTRY_BYTES);
        lane = runtime.lane("transfer", this::run);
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

    /// Handles a snapshot message. Called on transport threads.
    public void receive(MemberId from, PeerMessage message) {
        if (message instanceof SnapshotChunk chunk) {
            onChunk(from, chunk);
        } else if (message instanceof SnapshotAck ack) {
            onAck(from, ack);
        }
    }

    private void onAck(MemberId from, SnapshotAck ack) {
        add(() -> sender.onAck(from, ack, runtime.now()));
    }

    /// Queues a chunk for writing, or drops it if the queue is full.
    private void onChunk(MemberId from, SnapshotChunk chunk) {
        var bytes = NodeLimits.ENTRY_BYTES + chunk.content().remaining();
        if (waitingBytes.addAndGet(bytes) > waitingBytesMax) {
            waitingBytes.addAndGet(-bytes);
            return;
        }
        add(() -> {
            waitingBytes.addAndGet(-bytes);
            receiver.onChunk(from, chunk);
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
            lane.wakeAt(hasFailed ? Long.MAX_VALUE : sender.run(runtime.now()));
        } catch (RuntimeException | Error e) {
            hasFailed = true;
            throw e; // Stops the member.
        }
    }

    public void close() {
        lane.close();
        sender.close();
        receiver.close();
    }
}
