package io.balsa.raft.node.apply;

import static io.balsa.raft.core.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftException;
import io.balsa.raft.StateMachine.UnavailableException;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.snapshot.InstallFailure;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The apply lane: applies committed entries to the [AppliedState], completes the futures of their
/// proposers, and runs reads once their read index is applied. It also restores snapshots and takes
/// the views from which new ones are written.
///
/// **Threads.** The event loop enqueues [Work] and wakes the lane once per iteration; local reads
/// are enqueued by their callers. Only this lane modifies the state machine. While it is idle, a
/// read may run on its caller's executor instead ([DirectReads]); a lock that the lane holds for
/// each run keeps the two apart. Future callbacks run on this lane, so a blocking callback stalls
/// the member; [ApplyMonitor] detects that from the event loop.
///
/// **Invariants.**
///
/// - Entries are applied in log order, without gaps, and at most once; those that a restored
///   snapshot covers are skipped. They arrive with the work item if they are cached, and are
///   otherwise read from the log.
/// - A proposer gets a result only if the applied entry has the index and the term that the leader
///   assigned to its command. It fails with `Superseded` if its entry can no longer be applied, and
///   with `OutcomeUnknown` if the result is not available here, for example because a snapshot
///   covered it ([CommandsAwaitingApply]). If the leader was replaced before it assigned an entry,
///   the log decides between these two ([CommandsInDoubt]).
/// - A read runs between two entries, and never before its read index is applied.
/// - [#completedIndex] trails the applied index: it advances after each work item, when its futures
///   are complete. The event loop uses it to batch proposals.
///
/// **Failures and crashes.** An exception from the state machine or a store stops the lane
/// immediately, because the state may be inconsistent, and fails the member. An exception from a
/// query fails only that read. The lane persists nothing itself: after a crash, it resumes from the
/// later of the latest snapshot and a durable state machine's last applied entry, and replays the
/// log as the commit index becomes known. For the same reason, a shutdown may abandon queued work
/// after a short grace period; [#failAll] then fails the remaining futures.
public final class Applier<R> {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    /// The size of a log read when entries are not cached, as after a restart.
    private static final long READ_BYTES_MAX = 4 << 20;

    /// Callbacks can keep adding work, and the lane may share its thread with others.
    private static final int ITEMS_PER_RUN_MAX = 1_024;

    /// On a host, a run gives its thread to other groups after this time.
    private static final long SLICE_NANOS = 10_000_000;

    /// While entries are fast, the clock is read only once in this many.
    private static final int ENTRIES_PER_SLICE_CHECK = 16;

    /// The pause before a command is applied again whose state was unavailable.
    private static final long RETRY_NANOS = 100_000_000;

    /// Work for the apply lane.
    sealed interface Work<R> {
        /// The entries from `first` on are these callers' commands.
        record Expect<R>(EntryId first, List<Command<R>> callers) implements Work<R> {}

        /// The leader of `term` may have appended these callers' commands, after `afterIndex`.
        record Resolve<R>(long term, long afterIndex, List<Command<R>> callers)
                implements Work<R> {}

        /// Apply entries up to `index`. If `entries` is null, read them from disk.
        record Apply<R>(long index, @Nullable List<Entry> entries) implements Work<R> {}

        /// Restore the latest snapshot, which covers at least `metadata`.
        record Restore<R>(SnapshotMetadata metadata) implements Work<R> {}

        /// Check whether a snapshot is due.
        record CheckSnapshot<R>() implements Work<R> {}

        /// No entries will follow `index`, because this member was removed from its group.
        record End<R>(long index) implements Work<R> {}

        /// Run these reads when `index` is applied.
        record Read<R>(long index, List<PendingRequest.Read<?>> queries) implements Work<R> {}
    }

    private final Queue<Work<R>> queue = new ConcurrentLinkedQueue<>();
    private final DirectReads direct = new DirectReads(this::isIdle, this::enqueueReads);
    private final Lane lane;
    private final NodeRuntime runtime;
    private final boolean hasHost;
    private final AppliedState<R> state;
    private final LogStore store;
    private final @Nullable SnapshotStore snapshotStore;
    private final @Nullable SnapshotBuilder snapshots;
    private final Consumer<Throwable> onFailure;

    private final CommandsAwaitingApply<R> awaited = new CommandsAwaitingApply<>();
    private final CommandsInDoubt<R> inDoubt;
    private final ReadsAwaitingApply reads = new ReadsAwaitingApply();
    private volatile long completedIndex;
    private Consumer<PeerMessage.AppliedDigest> onSpan = _ -> {};
    private volatile Runnable onRun = () -> {};
    private final BiConsumer<EntryId, R> onResult = this::completeCaller;
    private final Consumer<List<PendingRequest.Read<?>>> readRunner = this::runReads;
    private long appliedCommands;

    /// The work in progress and its thread; null while the lane is idle.
    private volatile @Nullable Work<R> current;

    private volatile @Nullable Thread thread;

    /// The rest of the work at which the last slice ended. It precedes the queue.
    private volatile @Nullable Work<R> interrupted;

    /// How far to apply once the state is available again; 0 unless the lane waits for that.
    private long blockedThrough;

    private long retryAt;
    private long listenerWakeAt = Long.MAX_VALUE;

    private long sliceEnd;
    private long checkedAt;
    private int entriesPerCheck = 1;
    private int uncheckedEntries;

    /// The time that reads have taken in this run. They have a slice of their own, so that slow
    /// commands do not starve them.
    private long readNanos;

    /// Set at shutdown; true once the grace period has expired and remaining work must be
    /// abandoned.
    private volatile @Nullable BooleanSupplier isLate;

    private volatile boolean isClosed;

    /// @param found the state recovered from disk
    /// @param snapshots null if this member takes none
    public Applier(
            RaftSetup<R> setup,
            PersistedState found,
            @Nullable SnapshotBuilder snapshots,
            Consumer<Throwable> onFailure) {
        lane =
                setup.environment()
                        .runtime()
                        .lane("apply", () -> direct.runExclusively(this::runAndNotify));
        hasHost = setup.environment().hosting() != null;
        runtime = setup.environment().runtime();
        state = new AppliedState<>(setup.machine(), setup.environment().observer(), !hasHost);
        store = setup.environment().store();
        inDoubt = new CommandsInDoubt<>(store);
        snapshotStore = setup.environment().snapshots();
        this.snapshots = snapshots;
        this.onFailure = onFailure;
        var ahead = state.resume(found);
        if (ahead != null) {
            restore(ahead);
        }
    }

    /// Passes a digest of the applied entries to `listener` at the end of each span, on the apply
    /// lane.
    void onSpan(Consumer<PeerMessage.AppliedDigest> listener) {
        onSpan = listener;
    }

    /// Calls `listener` after each run, on the apply lane.
    public void onRun(Runnable listener) {
        onRun = listener;
    }

    /// The digest of what was applied so far. Only call this on the apply lane.
    PeerMessage.AppliedDigest digest() {
        return state.digest();
    }

    /// The last applied membership. Only call this on the apply lane.
    Membership membership() {
        return state.membership();
    }

    public void expect(EntryId first, List<Command<R>> callers) {
        queue.add(new Work.Expect<>(first, callers));
    }

    /// Fails commands that the leader of `term` has not responded to, once their outcome is final.
    public void resolve(long term, long afterIndex, List<Command<R>> callers) {
        queue.add(new Work.Resolve<>(term, afterIndex, callers));
    }

    public void apply(long index, @Nullable List<Entry> entries) {
        queue.add(new Work.Apply<>(index, entries));
    }

    public void restore(SnapshotMetadata metadata) {
        queue.add(new Work.Restore<>(metadata));
    }

    /// Nothing after `index` will be applied; fails the requests that wait for later entries.
    public void end(long index) {
        queue.add(new Work.End<>(index));
    }

    /// Schedules a check whether a snapshot is due.
    public void considerSnapshot() {
        queue.add(new Work.CheckSnapshot<>());
        lane.wake();
    }

    /// Runs reads once `index` is applied. The caller must wake the lane if it [#hasWork].
    public void read(long index, List<PendingRequest.Read<?>> queries) {
        if (index > completedIndex || !direct.offer(queries)) {
            queue.add(new Work.Read<>(index, queries));
        }
    }

    private boolean isIdle() {
        return nextWork() == null && !isClosed && isLate == null;
    }

    /// Falls back to running reads on the lane.
    private void enqueueReads(List<PendingRequest.Read<?>> queries) {
        queue.add(new Work.Read<>(0, queries));
        lane.wake();
    }

    public boolean hasWork() {
        return !queue.isEmpty();
    }

    /// Whether anything is queued other than by [#expect].
    public boolean hasWorkBesidesCallers() {
        for (var work : queue) {
            if (!(work instanceof Work.Expect)) {
                return true;
            }
        }
        return false;
    }

    /// Starts processing the queued work. Separate from enqueuing, because each wake-up is costly.
    public void wake() {
        lane.wake();
    }

    /// Schedules a run at this time at the latest, even without work. Only call this on the lane.
    public void wakeAt(long nanos) {
        listenerWakeAt = nanos;
        lane.wakeAt(blockedThrough == 0 ? nanos : Math.min(nanos, retryAt));
    }

    /// The work in progress, or the next; null if there is none. Can be called on any thread.
    @Nullable Object nextWork() {
        var now = current;
        var next = now == null ? interrupted : now;
        return next == null ? queue.peek() : next;
    }

    /// The thread that is running the lane; null if it is idle. Can be called on any thread.
    @Nullable Thread thread() {
        return current == null ? null : thread;
    }

    /// Fails the reads that have expired at `now`, even if the lane is busy. Can be called on any
    /// thread.
    public void expireReads(long now) {
        expireReads(current, now);
        queue.forEach(work -> expireReads(work, now));
    }

    /// Whether reads are queued on their callers' executors.
    boolean hasDirectReads() {
        return !direct.isEmpty();
    }

    /// Fails the expired reads that are queued on their callers' executors.
    void expireDirectReads(long now) {
        direct.expire(now);
    }

    private static void expireReads(@Nullable Work<?> work, long now) {
        if (work instanceof Work.Read<?>(_, var queries)) {
            PendingRequest.Read.expireDue(queries, now);
        }
    }

    /// Begins shutdown. Remaining work may be abandoned, because the log has all entries. Aborts a
    /// snapshot restore immediately. Can be called on any thread.
    ///
    /// @param isLate whether the grace period has expired
    public void stop(BooleanSupplier isLate) {
        this.isLate = isLate;
    }

    private boolean mustAbandon() {
        var late = isLate;
        return late != null && late.getAsBoolean();
    }

    /// The number of commands applied since the last call. Only call this on the apply lane.
    public long takeAppliedCommands() {
        var taken = appliedCommands;
        appliedCommands = 0;
        return taken;
    }

    public long appliedIndex() {
        return state.index();
    }

    /// The futures of all commands up to this index have been completed.
    public long completedIndex() {
        return completedIndex;
    }

    private void runAndNotify() {
        run();
        try {
            onRun.run();
        } catch (RuntimeException | Error e) {
            isClosed = true; // Immediately, because the state may be inconsistent.
            throw e;
        }
    }

    /// One run of the lane.
    public void run() {
        thread = Thread.currentThread();
        if (hasHost) {
            checkedAt = runtime.now();
            sliceEnd = checkedAt + SLICE_NANOS;
            readNanos = 0;
        }
        try {
            if (blockedThrough > 0 && !isClosed) {
                retry();
            }
            for (var done = 0; !isClosed && !mustAbandon(); done++) {
                var mustYield =
                        done == ITEMS_PER_RUN_MAX
                                || (done > 0 && interrupted != null)
                                || readNanos >= SLICE_NANOS;
                if (mustYield && isLate == null) {
                    lane.wake();
                    return;
                }
                var rest = interrupted;
                var work = rest == null ? queue.poll() : rest;
                if (work == null) {
                    return;
                }
                current = work;
                if (rest != null) {
                    interrupted = null;
                }
                execute(work);
                completedIndex = state.index();
            }
        } catch (IOException | RuntimeException | Error e) {
            isClosed = true;
            if (isLate == null) {
                onFailure.accept(e);
            }
        } finally {
            current = null;
        }
    }

    private void execute(Work<R> work) throws IOException {
        switch (work) {
            case Work.Expect<R>(var first, var callers) ->
                    awaited.add(first, callers, state.last());
            case Work.Resolve<R>(var term, var afterIndex, var callers) ->
                    inDoubt.add(term, afterIndex, callers);
            case Work.Apply<R>(var index, var entries) -> onApply(index, entries);
            case Work.Restore<R>(var metadata) -> onRestore(metadata);
            case Work.CheckSnapshot<R>() -> considerNow();
            case Work.Read<R>(var index, var queries) -> onRead(index, queries);
            case Work.End<R>(var index) -> {
                awaited.end(index);
                inDoubt.drain(CommandsAwaitingApply::failRemoved);
                reads.end(index);
            }
        }
        clearInterrupt();
        if (!inDoubt.isEmpty()) {
            inDoubt.resolve(state.last());
            clearInterrupt();
        }
    }

    /// A state machine or a callback may have restored the interrupt status. With it, the next read
    /// of the log or of a snapshot would close the file.
    private static void clearInterrupt() {
        var _ = Thread.interrupted();
    }

    /// A snapshot that was received meanwhile skips the command.
    private void retry() throws IOException {
        var now = runtime.now();
        if (now >= retryAt) {
            var index = blockedThrough;
            blockedThrough = 0;
            var latest = snapshotStore == null ? null : snapshotStore.latest();
            if (latest != null) {
                onRestore(latest);
            }
            reads.expire(now);
            onApply(index, null);
            completedIndex = state.index();
        }
        wakeAt(listenerWakeAt > now ? listenerWakeAt : Long.MAX_VALUE);
    }

    private void onApply(long index, @Nullable List<Entry> entries) throws IOException {
        try {
            if (blockedThrough > 0) {
                blockedThrough = Math.max(blockedThrough, index);
            } else {
                applyThrough(index, entries);
            }
        } catch (UnavailableException _) {
            blockedThrough = index;
            retryAt = runtime.now() + RETRY_NANOS;
            wakeAt(listenerWakeAt);
        }
        reads.runThrough(state.index(), readRunner);
        considerNow();
    }

    private void applyThrough(long index, @Nullable List<Entry> entries) throws IOException {
        if (entries != null && isNext(entries)) {
            applyAll(index, entries);
        }
        while (state.index() < index && interrupted == null && !mustAbandon()) {
            var more = store.read(state.index() + 1, index, READ_BYTES_MAX);
            if (more.isEmpty()) {
                return; // A snapshot has replaced them, and is restored next.
            }
            applyAll(index, more);
        }
    }

    private void applyAll(long index, List<Entry> entries) {
        for (var entry : entries) {
            if (mustAbandon()) {
                return;
            }
            var isNew = entry.id().index() > state.index();
            apply(entry);
            if (hasHost && isNew && isSliceOver()) {
                interrupted = new Work.Apply<>(index, entries);
                return;
            }
        }
    }

    private boolean isSliceOver() {
        if (++uncheckedEntries < entriesPerCheck) {
            return false;
        }
        var now = runtime.now();
        var isFast = now - checkedAt < SLICE_NANOS / ENTRIES_PER_SLICE_CHECK;
        entriesPerCheck = isFast ? Math.min(2 * entriesPerCheck, ENTRIES_PER_SLICE_CHECK) : 1;
        uncheckedEntries = 0;
        checkedAt = now;
        return now >= sliceEnd;
    }

    /// Earlier entries may have been replaced by a snapshot.
    private boolean isNext(List<Entry> entries) {
        return !entries.isEmpty() && entries.getFirst().id().index() <= state.index() + 1;
    }

    private void considerNow() {
        if (snapshots != null) {
            state.considerSnapshot(snapshots);
        }
    }

    /// The latest snapshot may be newer than the requested one; it then covers more committed
    /// entries.
    private void onRestore(SnapshotMetadata metadata) throws IOException {
        if (metadata.last().index() <= state.index()) {
            return;
        }
        var store = requireNonNull(snapshotStore, "an installed snapshot came from a store");
        try (var snapshot = requireNonNull(store.open(), "an installed snapshot exists");
                var content = snapshot.stream()) {
            var last = snapshot.metadata().last();
            check(
                    last.index() >= metadata.last().index(),
                    "a snapshot is kept until there is a newer one");
            state.restore(snapshot.metadata(), new Content(content));
            awaited.skipThrough(last.index());
            awaited.enter(last.term());
        } catch (IOException e) {
            var failure = new InstallFailure(e, 0, state.index());
            if (isLate == null && failure.hasCode()) {
                failure.fields()
                        .log(
                                LOG,
                                Level.ERROR,
                                "cannot restore a snapshot: " + e.getMessage(),
                                null);
            }
            throw e;
        }
        if (snapshots != null) {
            snapshots.resetCounts();
        }
        reads.runThrough(state.index(), readRunner);
    }

    private void apply(Entry entry) {
        var id = entry.id();
        if (id.index() <= state.index()) {
            return; // Covered by the restored snapshot.
        }
        if (id.term() > state.term()) {
            awaited.enter(id.term());
        }
        state.apply(entry, onResult);
        clearInterrupt();
        if (EntriesDigest.isEnd(id.index())) {
            onSpan.accept(digest());
        }
        if (snapshots != null) {
            snapshots.count(NodeLimits.ENTRY_BYTES + entry.payloadBytes());
        }
    }

    private void completeCaller(EntryId id, R result) {
        appliedCommands++;
        var caller = awaited.take(id);
        if (caller != null) {
            caller.complete(id, result);
        }
    }

    private void onRead(long index, List<PendingRequest.Read<?>> queries) {
        if (index <= state.index()) {
            runReads(queries);
        } else {
            reads.add(index, queries);
        }
    }

    /// On a host, the reads that do not fit into the slice are queued again.
    private void runReads(List<PendingRequest.Read<?>> queries) {
        if (!hasHost || isLate != null) {
            queries.forEach(PendingRequest.Read::run);
            return;
        }
        var begun = runtime.now() - readNanos;
        for (var next = 0; next < queries.size(); next++) {
            if (readNanos >= SLICE_NANOS) {
                queue.add(new Work.Read<>(0, queries.subList(next, queries.size())));
                return;
            }
            queries.get(next).run();
            readNanos = runtime.now() - begun;
        }
    }

    /// Stops the lane. Returns false if the current run takes longer than `nanos`.
    public boolean closeWithin(long nanos) {
        return lane.closeWithin(nanos);
    }

    /// Stops the lane. No read uses the state machine afterwards.
    public void close() {
        lane.close();
        direct.runExclusively(() -> isClosed = true);
    }

    /// Fails all pending requests. Only call this after the lane has stopped.
    public void failAll(RaftException.Stopped maybeApplied, RaftException.Stopped unread) {
        isClosed = true;
        direct.failAll(unread);
        var rest = new ArrayDeque<>(queue);
        queue.clear();
        var callers = new ArrayList<Command<R>>();
        awaited.drain(callers::add);
        inDoubt.drain(callers::add);
        for (var work : rest) {
            switch (work) {
                case Work.Expect<R>(_, var late) -> callers.addAll(late);
                case Work.Resolve<R>(_, _, var late) -> callers.addAll(late);
                case Work.Apply<R> _,
                        Work.Restore<R> _,
                        Work.CheckSnapshot<R> _,
                        Work.End<R> _ -> {}
                case Work.Read<R>(var index, var queries) -> reads.add(index, queries);
            }
        }
        callers.forEach(caller -> caller.fail(maybeApplied));
        reads.failAll(unread);
    }

    /// The stream from which a state machine is restored. Fails when the member stops.
    private final class Content extends FilterInputStream {
        Content(InputStream content) {
            super(content);
        }

        @Override
        public int read() throws IOException {
            checkNotStopping();
            return super.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            checkNotStopping();
            return super.read(target, offset, length);
        }

        private void checkNotStopping() throws IOException {
            if (isLate != null) {
                throw new IOException("the member is stopping");
            }
        }
    }
}
