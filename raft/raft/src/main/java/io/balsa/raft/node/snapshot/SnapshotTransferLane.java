package io.balsa.raft.node.snapshot;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.core.Event;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.PeerMessage.SnapshotOffer;
import io.balsa.raft.net.PeerMessage.SnapshotProbe;
import io.balsa.raft.net.PeerMessage.SnapshotRequest;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Versions;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The transfer lane. It sends and receives snapshots and files, so that the other lanes stay fast.
public final class SnapshotTransferLane {
    /// At most this many messages may wait for the lane. Further ones are dropped, and repeated.
    private static final int MESSAGES_MAX = 4_096;

    private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    private final Semaphore room = new Semaphore(MESSAGES_MAX);
    private final LongSupplier term;
    private final PeerTransport.Link link;
    private final BlockReads blocks;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    private final Lane lane;
    private final LaneRuntime runtime;
    private boolean hasFailed;
    private volatile boolean isClosed;

    SnapshotTransferLane(
            FileSource source,
            PeerTransport.Link link,
            Consumer<Event> report,
            LongSupplier term,
            Versions.Directory directory,
            RaftSetup.Environment environment) {
        runtime = environment.runtime();
        lane = runtime.lane("transfer", this::run);
        var observer = environment.observer();
        this.link = link;
        this.term = term;
        var limits = source.limits();
        var shared = environment.driver().transfers(limits);
        sender = new SnapshotSender(source, link, shared.rate(), report, observer);
        sender.share(shared.permits().permit(lane::wake));
        blocks = new BlockReads(link, limits.chunkTimeoutNanos());
        receiver =
                new SnapshotReceiver(
                        source,
                        directory,
                        link,
                        (from, request) -> blocks.read(from, request, runtime.now()),
                        report,
                        observer);
    }

    /// See [SnapshotSender#onCorrupt]. Call it before the lane runs.
    void onCorrupt(Runnable listener) {
        sender.onCorrupt(listener);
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

    /// Asks `leader` for its snapshot.
    ///
    /// @param isDamaged whether this member's latest snapshot is useless, even if the leader's is
    ///   no later
    public void fetch(MemberId leader, long term, boolean isDamaged) {
        add(() -> {
            if (isDamaged) {
                receiver.distrustLatest();
            }
            link.send(leader, new SnapshotRequest(term));
        });
    }

    public CompletableFuture<ByteBuffer> read(MemberId from, BlockRequest request) {
        var content = blocks.read(from, request, runtime.now());
        lane.wake();
        if (isClosed) {
            failReads();
        }
        return content;
    }

    /// Called on transport threads.
    public void receive(MemberId from, PeerMessage.Transfer message) {
        switch (message) {
            case SnapshotRequest request -> queue(() -> sender.begin(from, request.term()));
            case SnapshotProbe probe -> queue(() -> receiver.onProbe(from, probe.term()));
            case SnapshotOffer offer -> queue(() -> receiver.onOffer(from, offer));
            case SnapshotAck ack -> queue(() -> sender.onAck(from, ack, runtime.now()));
            case BlockRequest request ->
                    queue(() -> sender.onRequest(from, request, runtime.now()));
            case Block block -> {
                blocks.onBlock(from, block, runtime.now());
                lane.wake();
            }
        }
    }

    private void queue(Runnable handling) {
        if (room.tryAcquire()) {
            add(() -> {
                room.release();
                handling.run();
            });
        }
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
        blocks.expire(now);
        receiver.onTerm(term.getAsLong());
        receiver.run();
        return Math.min(sender.run(runtime.now()), blocks.deadline());
    }

    private void failReads() {
        blocks.failAll(new RaftException.Stopped("the member has stopped", false));
    }

    public void close() {
        lane.close();
        sender.close();
        receiver.close();
        isClosed = true;
        failReads();
    }
}
