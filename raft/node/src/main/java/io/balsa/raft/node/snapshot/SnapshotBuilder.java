package io.balsa.raft.node.snapshot;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.EntrySizeTable;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.SnapshotPolicy;
import io.balsa.raft.node.StateMachine;
import io.balsa.raft.node.StateView;
import io.balsa.raft.node.runtime.Nanos;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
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
    private final Queue<CompletableFuture<EntryId>> asked = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Frozen> next = new AtomicReference<>();
    private volatile boolean isBuilding;
    private volatile boolean isTime;
    private volatile boolean isStopping;
    private volatile boolean isClosed;

    // Used on the apply lane only.
    private long entries;
    private long bytes;
    private boolean hasNoViews;

    // Used on the snapshot lane only.
    private long dueAt = Long.MAX_VALUE;

    /// A view that is waiting to be written.
    ///
    /// @param isDelta whether the view holds only the changes since the newest snapshot
    /// @param callers the futures of the requests for it
    private record Frozen(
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
    public CompletableFuture<EntryId> ask() {
        var answer = new CompletableFuture<EntryId>();
        asked.add(answer);
        if (isClosed) {
            refuseAsked();
        }
        return answer;
    }

    /// Counts the entries that a durable state machine has applied since the newest snapshot,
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
    public void countAnew() {
        entries = 0;
        bytes = 0;
    }

    /// If a snapshot is due, takes a view of `machine`, which has applied everything up to
    /// `metadata`.
    public void consider(StateMachine<?> machine, SnapshotMetadata metadata) {
        var isAsked = isTime || !asked.isEmpty();
        if (isBuilding || !(isAsked || policy.isReached(entries, bytes))) {
            return;
        }
        isTime = false;
        var newest = store.newest();
        var covered = newest == null ? EntryId.NONE : newest.last();
        if (covered.index() >= metadata.last().index()) {
            answer(takeAsked(), covered);
            return;
        }
        var delta = newest == null || hasNoViews ? null : machine.delta();
        if (delta == null
                && !isAsked
                && !policy.isFullSnapshotDue(entries, bytes, store.chain().baseBytes())) {
            return;
        }
        countAnew();
        var view = delta != null || hasNoViews ? delta : machine.view();
        if (view == null) {
            hasNoViews = true;
            refuse(
                    takeAsked(),
                    new IllegalStateException("the state machine does not support snapshots"));
            return;
        }
        isBuilding = true;
        next.set(new Frozen(metadata, view, delta != null, takeAsked()));
    }

    public boolean hasWork() {
        return next.get() != null;
    }

    private List<CompletableFuture<EntryId>> takeAsked() {
        var taken = new ArrayList<CompletableFuture<EntryId>>();
        var caller = asked.poll();
        while (caller != null) {
            taken.add(caller);
            caller = asked.poll();
        }
        return taken;
    }

    // ---- On the snapshot lane ----

    /// One run of the lane. Returns the time of the next one.
    public long run(LongSupplier clock) {
        var now = clock.getAsLong();
        var frozen = next.getAndSet(null);
        if (frozen != null) {
            build(frozen, () -> clock.getAsLong() - now);
            dueAt = Long.MAX_VALUE;
        }
        if (policy.periodNanos() == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        if (now >= dueAt) {
            isTime = true;
            dueAt = Long.MAX_VALUE;
        }
        if (dueAt == Long.MAX_VALUE) {
            dueAt = Nanos.after(now, policy.periodNanos());
        }
        return dueAt;
    }

    /// Whether the apply lane must start a snapshot.
    public boolean isWanted() {
        return isTime || !asked.isEmpty();
    }

    private void build(Frozen frozen, LongSupplier nanosTaken) {
        var metadata = frozen.metadata();
        try (var view = frozen.view();
                var draft = frozen.isDelta ? store.extend(metadata) : store.begin(metadata)) {
            var out = new StoppableOutput(draft.stream(), () -> isStopping);
            view.writeTo(out);
            out.checkNotStopping();
            draft.finish();
            view.onStored();
            LOG.info(
                    "took a snapshot up to entry {} in {} ms: {}",
                    metadata.last(),
                    NANOSECONDS.toMillis(nanosTaken.getAsLong()),
                    store.chain());
            report.accept(new Event.SnapshotSaved(metadata));
            answer(frozen.callers(), metadata.last());
        } catch (IOException | RuntimeException e) {
            if (isStopping) {
                LOG.info(
                        "aborted the snapshot up to entry {}: the member is stopping",
                        metadata.last());
                refuse(frozen.callers(), stopped());
            } else {
                LOG.warn(
                        "could not take a snapshot up to entry {}: {}. The log retains"
                                + " these entries",
                        metadata.last(),
                        e.getMessage(),
                        e);
                refuse(frozen.callers(), e);
            }
        } catch (Error e) {
            refuse(frozen.callers(), stopped()); // The member stops.
            throw e;
        } finally {
            isBuilding = false;
        }
    }

    private static void answer(List<CompletableFuture<EntryId>> callers, EntryId last) {
        callers.forEach(caller -> caller.complete(last));
    }

    private static void refuse(List<CompletableFuture<EntryId>> callers, Throwable reason) {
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
        var frozen = next.getAndSet(null);
        if (frozen != null) {
            frozen.view().close();
            refuse(frozen.callers(), stopped());
        }
        refuseAsked();
    }

    private void refuseAsked() {
        refuse(takeAsked(), stopped());
    }

    private static RaftException.Stopped stopped() {
        return new RaftException.Stopped("the member has stopped", false);
    }
}
