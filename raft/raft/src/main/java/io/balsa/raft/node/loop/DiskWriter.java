package io.balsa.raft.node.loop;

import io.balsa.base.Lane;
import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// The disk lane. It writes all queued jobs in one batch (group commit), then sends the messages
/// that depend on them.
///
/// A log of its own completes a write on this lane. A log that many groups share completes it
/// later, on the thread that syncs for all of them; the lane then never blocks. Either way, one
/// batch at a time is in progress.
final class DiskWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWriter.class);

    /// The maximum batch size, which bounds the latency of the first job in a batch.
    private static final long BATCH_BYTES_MAX = 8 << 20;

    /// The retry interval for writes to a full disk.
    private static final long FULL_RETRY_NANOS = 500_000_000;

    private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
    private final Lane lane;
    private final LogStore store;
    private final MemberLogger log;
    private final PeerTransport.Link link;
    private final Versions.Directory directory;
    private final Inbox<?> inbox;
    private final NodeMetrics metrics;
    private final Consumer<Throwable> onFailure;
    private final AtomicReference<@Nullable EntryId> purge = new AtomicReference<>();
    private final AtomicReference<@Nullable Throwable> unreported = new AtomicReference<>();
    private volatile @Nullable Batch blocked;
    private volatile boolean hasFailed;

    /// Whether the store has ever completed a write after [LogStore#submit] had returned.
    private volatile boolean isAsynchronous;

    private volatile long retryAt;
    private volatile boolean isFull;

    /// The last job added (only by the event loop), and the last one completed.
    private long added;

    private volatile long done;

    /// The write in progress.
    private volatile @Nullable Batch current;

    /// The last index of the log after all dequeued writes.
    private long lastIndex;

    /// A write, and the messages to send once it is durable.
    ///
    /// @param write null if the job only waits for earlier writes
    /// @param bytes the size of its entries' payloads
    record Job(long sequence, @Nullable LogWrite write, long bytes, List<Send> then) {}

    /// @param link the link to other members
    /// @param inbox receives completion events
    DiskWriter(
            RaftSetup.Environment environment,
            Versions.Directory directory,
            PeerTransport.Link link,
            Inbox<?> inbox,
            NodeMetrics metrics,
            Consumer<Throwable> onFailure) {
        lane = environment.runtime().lane("disk", this::run);
        store = environment.store();
        log = environment.logger(LOG);
        this.directory = directory;
        this.link = link;
        this.inbox = inbox;
        this.metrics = metrics;
        this.onFailure = onFailure;
        lastIndex = store.recovery().log().lastIndex();
    }

    void add(Job job) {
        added = job.sequence();
        jobs.add(job);
        lane.wake();
    }

    /// Purges the log up to `through`, inclusive, asynchronously.
    void purge(EntryId through) {
        purge.set(through);
        lane.wake();
    }

    /// Whether all added jobs are complete. Called on the event loop, which is notified of each job
    /// that completes after this returned false.
    boolean isIdle() {
        return done >= added;
    }

    /// The sequence number of the last completed job.
    long written() {
        return done;
    }

    /// Describes the write in progress, for log messages. Can be called on any thread.
    String current() {
        var batch = current;
        return batch == null ? "a write" : "a write of %,d bytes of entries".formatted(batch.bytes);
    }

    /// Whether the disk is currently full.
    boolean isFull() {
        return isFull;
    }

    /// One run of the lane: writes all queued jobs, in as few batches as the limit allows.
    void run() {
        var reason = unreported.getAndSet(null);
        if (reason != null) {
            onFailure.accept(reason);
        }
        purge();
        if (current != null) {
            return; // Its completion wakes the lane.
        }
        var again = blocked;
        if (again != null && (!isAsynchronous || metrics.now() >= retryAt)) {
            blocked = null;
            execute(again);
        }
        while (current == null && !hasFailed && blocked == null && !jobs.isEmpty()) {
            var batch = new Batch();
            while (batch.bytes < BATCH_BYTES_MAX) {
                var job = jobs.peek();
                if (job == null || (truncates(job) && !batch.isEmpty())) {
                    break;
                }
                jobs.remove();
                batch.add(job);
                if (job.write() != null) {
                    lastIndex = job.write().keepThrough() + job.write().entries().size();
                }
            }
            execute(batch);
            purge(); // Under steady load, this loop does not end.
        }
        if (isFull) {
            lane.wakeAt(current == null ? retryAt : Long.MAX_VALUE);
            inbox.wake();
        }
    }

    /// Whether the job truncates the log. Messages of earlier jobs may refer to the truncated
    /// entries, so they must be sent first: a member only reports log state that is on its disk at
    /// that time (Figure 2).
    private boolean truncates(Job job) {
        var write = job.write();
        return write != null && (write.reset() != null || write.keepThrough() < lastIndex);
    }

    /// Purged entries were written long ago. Purging comes first, because a full disk needs it
    /// most.
    private void purge() {
        var through = purge.getAndSet(null);
        if (through == null || hasFailed) {
            return;
        }
        try {
            store.purge(through);
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    private void execute(Batch batch) {
        try {
            if (!batch.hasWrite) {
                complete(batch);
                return;
            }
            var begun = metrics.now();
            current = batch;
            submit(batch.write(), failure -> onWritten(batch, begun, failure));
            if (current != null) {
                isAsynchronous = true;
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void submit(LogWrite write, LogStore.Completion done) {
        try {
            for (var entry : write.entries()) {
                if (CharterFormat.proposedBy(entry) != null) {
                    directory.admitCharters();
                }
            }
        } catch (IOException failure) {
            done.onComplete(failure);
            return;
        }
        store.submit(write, done);
    }

    private void onWritten(Batch batch, long begun, @Nullable IOException failure) {
        try {
            switch (failure) {
                case null -> {
                    metrics.onWritten(batch.entries, batch.bytes, begun);
                    complete(batch);
                }
                case DiskFullException full -> retryLater(batch, full);
                default -> fail(failure); // Never retry a failed fsync: it may falsely succeed.
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
        current = null;
        if (isAsynchronous && (isFull || !jobs.isEmpty())) {
            lane.wake();
        }
    }

    private void complete(Batch batch) {
        if (isFull) {
            isFull = false;
            log.info("disk space is available again; resuming writes");
        }
        batch.then.forEach(this::send);
        done = batch.sequence;
        inbox.putPersisted(batch.sequence);
    }

    /// Stopping the member blocks, which the thread of a shared log must not.
    private void fail(Throwable reason) {
        hasFailed = true;
        if (isAsynchronous) {
            unreported.set(reason);
            lane.wake();
        } else {
            onFailure.accept(reason);
        }
    }

    /// Messages that waited for the disk have no entries, so any thread can send them.
    private void send(Send send) {
        link.send(send.to(), PeerMessage.Protocol.withoutEntries(send.message()));
    }

    /// Nothing was written, so the same write can be retried.
    private void retryLater(Batch batch, DiskFullException reason) {
        retryAt = metrics.now() + FULL_RETRY_NANOS;
        blocked = batch;
        if (!isFull) {
            isFull = true;
            log.error("writes are suspended until disk space is freed: {}", reason.getMessage());
        }
    }

    /// Stops the lane. Returns false if the current write takes longer than `nanos`.
    boolean closeWithin(long nanos) {
        return lane.closeWithin(nanos);
    }

    /// Several jobs combined. Only the first may truncate the log.
    private static final class Batch {
        /// The entries of the first job, until another one adds to them.
        private List<Entry> entries = List.of();

        private boolean isShared = true;
        private final List<Send> then = new ArrayList<>();
        private @Nullable Ballot ballot;
        private @Nullable EntryId reset;
        private long keepThrough;
        private long sequence;
        private long bytes;
        private boolean hasWrite;

        boolean isEmpty() {
            return !hasWrite && then.isEmpty();
        }

        void add(Job job) {
            sequence = job.sequence();
            then.addAll(job.then());
            var write = job.write();
            if (write == null) {
                return;
            }
            if (!hasWrite) {
                hasWrite = true;
                reset = write.reset();
                keepThrough = write.keepThrough();
            }
            if (write.ballot() != null) {
                ballot = write.ballot();
            }
            if (entries.isEmpty()) {
                entries = write.entries();
                isShared = true;
            } else {
                own().addAll(write.entries());
            }
            bytes += job.bytes();
        }

        LogWrite write() {
            return new LogWrite(ballot, reset, keepThrough, entries);
        }

        private List<Entry> own() {
            if (isShared) {
                entries = new ArrayList<>(entries);
                isShared = false;
            }
            return entries;
        }
    }
}
