package io.balsa.raft.node.snapshot;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.thread.Callbacks;
import io.balsa.base.time.Nanos;
import io.balsa.raft.RaftException;
import io.balsa.raft.StateView;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;
import io.balsa.raft.metrics.MemberObserver.SnapshotSave;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.spi.EntrySizeTable;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The snapshot lane. It writes a point-in-time view to disk while further commands are applied,
/// one snapshot at a time.
///
/// The apply lane checks whether a snapshot is due, and supplies the view.
public final class SnapshotBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotBuilder.class);

    private final SnapshotStore store;
    private final SnapshotPolicy policy;
    private final Consumer<Event> report;
    private final Queue<CompletableFuture<EntryId>> requested = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable PendingView> next = new AtomicReference<>();
    private volatile boolean isBuilding;
    private volatile boolean isStoring;
    private volatile boolean isPeriodElapsed;
    private volatile boolean isLatestCorrupt;
    private volatile boolean isStopping;

    /// Set while the snapshot in progress is being aborted, and called when its view is closed.
    private volatile @Nullable Runnable onAborted;

    private volatile boolean isClosed;

    // Used on the apply lane only.
    private long entries;
    private long bytes;
    private boolean hasNoViews;

    // Used on the snapshot lane only.
    private long dueAt = Long.MAX_VALUE;

    /// A view that is waiting to be written.
    ///
    /// @param isDelta whether the view holds only the changes since the latest snapshot
    /// @param callers the futures of the requests for it
    private record PendingView(
            SnapshotMetadata metadata,
            StateView view,
            boolean isDelta,
            List<CompletableFuture<EntryId>> callers) {}

    /// @param report notified of each snapshot that is durable
    public SnapshotBuilder(SnapshotStore store, SnapshotPolicy policy, Consumer<Event> report) {
        this.store = store;
        this.policy = policy;
        this.report = report;
    }

    SnapshotStore store() {
        return store;
    }

    /// Requests a snapshot. The apply lane must be woken afterwards.
    public CompletableFuture<EntryId> request() {
        var future = new CompletableFuture<EntryId>();
        requested.add(future);
        if (isClosed) {
            reject(stopped());
        }
        return future;
    }

    /// Requests a full snapshot, even if nothing was applied since the latest one, which is
    /// corrupt. The apply lane must be woken afterwards.
    void replaceLatest() {
        isLatestCorrupt = true;
    }

    /// Counts the entries that a durable state machine has applied since the latest snapshot,
    /// because they are not applied again. Called before the lanes start.
    public void countApplied(PersistedState found, EntrySizeTable sizes) {
        var metadata = found.snapshot();
        var covered = metadata == null ? 0 : metadata.last().index();
        for (var index = covered + 1; index <= found.applied().index(); index++) {
            count(NodeLimits.ENTRY_BYTES + sizes.bytesAt(index));
        }
    }

    // ---- On the apply lane ----

    /// An entry of this size in the log was applied.
    public void count(long entryBytes) {
        entries++;
        bytes += entryBytes;
    }

    /// Resets the counts, because a snapshot covers everything that was applied.
    public void resetCounts() {
        entries = 0;
        bytes = 0;
    }

    /// If a snapshot is due, takes a view of `machine`, which has applied everything up to
    /// `metadata`.
    public void consider(StateMachineAdapter<?> machine, SnapshotMetadata metadata) {
        try {
            takeViewIfDue(machine, metadata);
        } catch (IOException failure) {
            resetCounts();
            onFailure(metadata, takeRequested(), failure);
        }
    }

    private void takeViewIfDue(StateMachineAdapter<?> machine, SnapshotMetadata metadata)
            throws IOException {
        var isRequested = isWanted();
        if (isBuilding || !(isRequested || policy.isReached(entries, bytes))) {
            return;
        }
        isPeriodElapsed = false;
        var replaces = isLatestCorrupt;
        isLatestCorrupt = false;
        var latest = store.latest();
        var covered = latest == null ? EntryId.NONE : latest.last();
        if (covered.index() >= metadata.last().index() + (replaces ? 1 : 0)) {
            complete(takeRequested(), covered);
            return;
        }
        var delta = latest == null || replaces || hasNoViews ? null : machine.delta();
        if (delta == null
                && !isRequested
                && !SnapshotPolicy.isFullSnapshotDue(bytes, store.chain().baseBytes())) {
            return;
        }
        resetCounts();
        var view = delta != null || hasNoViews ? delta : machine.view();
        if (view == null) {
            hasNoViews = true;
            fail(
                    takeRequested(),
                    new IllegalStateException("the state machine does not support snapshots"));
            return;
        }
        onAborted = null;
        isBuilding = true;
        next.set(new PendingView(metadata, view, delta != null, takeRequested()));
    }

    /// Returns whether no view is open. Otherwise aborts its snapshot, and calls `onClosed` when it
    /// is.
    public boolean abort(Runnable onClosed) {
        onAborted = onClosed;
        if (!isBuilding) {
            onAborted = null;
        }
        return !isBuilding;
    }

    public boolean hasWork() {
        return next.get() != null;
    }

    private List<CompletableFuture<EntryId>> takeRequested() {
        var taken = new ArrayList<CompletableFuture<EntryId>>();
        var caller = requested.poll();
        while (caller != null) {
            taken.add(caller);
            caller = requested.poll();
        }
        return taken;
    }

    // ---- On the snapshot lane ----

    /// One run of the lane. Returns the time of the next one.
    public long run(LongSupplier clock, Observer observer) {
        var now = clock.getAsLong();
        var pending = next.getAndSet(null);
        if (pending != null) {
            build(pending, () -> clock.getAsLong() - now, observer);
            dueAt = Long.MAX_VALUE;
        }
        if (policy.periodNanos() == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        if (now >= dueAt) {
            isPeriodElapsed = true;
            dueAt = Long.MAX_VALUE;
        }
        if (dueAt == Long.MAX_VALUE) {
            dueAt = Nanos.after(now, policy.periodNanos());
        }
        return dueAt;
    }

    /// Whether the apply lane must start a snapshot.
    public boolean isWanted() {
        return isPeriodElapsed || isLatestCorrupt || !requested.isEmpty();
    }

    private void build(PendingView pending, LongSupplier nanosTaken, Observer observer) {
        var metadata = pending.metadata();
        try (var view = pending.view();
                var draft = pending.isDelta ? store.extend(metadata) : store.begin(metadata)) {
            var out = new StoppableOutput(draft.stream(), () -> isStopping || onAborted != null);
            view.writeTo(out);
            out.checkNotStopping();
            var writeNanos = nanosTaken.getAsLong();
            store(draft, view, metadata);
            var nanos = nanosTaken.getAsLong();
            observer.onSaved(new SnapshotSave(writeNanos, nanos - writeNanos));
            LOG.info(
                    "took a snapshot up to entry {} in {} ms: {}",
                    metadata.last(),
                    NANOSECONDS.toMillis(nanos),
                    store.chain());
            report.accept(new Event.SnapshotSaved(metadata));
            complete(pending.callers(), metadata.last());
        } catch (IOException | RuntimeException e) {
            if (isStopping) {
                LOG.info(
                        "aborted the snapshot up to entry {}: the member is stopping",
                        metadata.last());
                fail(pending.callers(), stopped());
            } else if (onAborted != null) {
                requested.addAll(pending.callers());
            } else {
                onFailure(metadata, pending.callers(), e);
            }
        } catch (Error e) {
            fail(pending.callers(), stopped()); // The member stops.
            throw e;
        } finally {
            isBuilding = false;
            var waiting = onAborted;
            if (waiting != null) {
                waiting.run();
            }
        }
    }

    private static void onFailure(
            SnapshotMetadata metadata, List<CompletableFuture<EntryId>> callers, Exception reason) {
        LOG.warn(
                "could not take a snapshot up to entry {}: {}. The log retains these entries",
                metadata.last(),
                reason.getMessage(),
                reason);
        fail(callers, reason);
    }

    /// A later snapshot may have been received meanwhile.
    private void store(SnapshotDraft draft, StateView view, SnapshotMetadata metadata)
            throws IOException {
        isStoring = true;
        try {
            draft.finish();
            if (metadata.equals(store.latest())) {
                view.onStored();
            }
        } finally {
            isStoring = false;
        }
    }

    /// Whether the latest snapshot may be one whose view has not been told yet. Can be called on
    /// any thread.
    boolean isStoring() {
        return isStoring;
    }

    private static void complete(List<CompletableFuture<EntryId>> callers, EntryId last) {
        callers.forEach(caller -> caller.complete(last));
    }

    private static void fail(List<CompletableFuture<EntryId>> callers, Throwable reason) {
        callers.forEach(caller -> caller.completeExceptionally(reason));
    }

    /// Aborts the snapshot in progress at its next write. Can be called on any thread.
    public void stop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    /// Releases views that were not written. Only call this after the lanes have stopped.
    public void close() {
        isClosed = true;
        var pending = next.getAndSet(null);
        if (pending != null) {
            pending.view().close();
            fail(pending.callers(), stopped());
        }
        reject(stopped());
    }

    /// Fails the snapshots that are requested, and have not begun.
    public void reject(Exception reason) {
        fail(takeRequested(), reason);
    }

    static RaftException.Stopped stopped() {
        return new RaftException.Stopped("the member has stopped", false);
    }

    /// The stream of a snapshot that is being written. Fails when the member stops, or restores
    /// another.
    static final class StoppableOutput extends FilterOutputStream {
        private final BooleanSupplier isStopping;

        StoppableOutput(OutputStream content, BooleanSupplier isStopping) {
            super(content);
            this.isStopping = isStopping;
        }

        void checkNotStopping() throws IOException {
            Callbacks.clearInterrupt();
            if (isStopping.getAsBoolean()) {
                throw new IOException("the snapshot was aborted");
            }
        }

        @Override
        public void write(int octet) throws IOException {
            checkNotStopping();
            out.write(octet);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            checkNotStopping();
            out.write(bytes, offset, length);
        }
    }
}
