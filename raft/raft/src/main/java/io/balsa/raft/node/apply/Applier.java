package io.balsa.raft.node.apply;

import static io.balsa.base.check.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.base.time.Backoff;
import io.balsa.raft.RaftException;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.machine.StateMachineAdapter.StorageFault;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.snapshot.InstallFailure;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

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
/// **The log.** This lane runs application code, which may interrupt it, so it never reads the log.
/// The read lane does that for it, while the work that needs the entries waits.
///
/// **Failures and crashes.** An exception from the state machine or a store stops the lane
/// immediately, because the state may be inconsistent, and fails the member. An exception from a
/// query fails only that read. After a [StateMachineAdapter.StorageFault], the lane instead
/// rebuilds the state from the latest snapshot and the log. Until it is back where it was, it runs
/// no read and takes no snapshot, so nobody sees the state go back. [ApplyPhase] has these states
/// and their transitions.
///
/// The lane persists nothing itself: after a crash, it resumes from the later of the latest
/// snapshot and a durable state machine's last applied entry, and replays the log as the commit
/// index becomes known. For the same reason, a shutdown may abandon queued work after a short grace
/// period; [#failAll] then fails the remaining futures.
public final class Applier<R> {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    /// The size of a log read when entries are not cached, as after a restart.
    private static final long READ_BYTES_MAX = 4 << 20;

    /// Callbacks can keep adding work, and the lane may share its thread with others.
    private static final int ITEMS_PER_RUN_MAX = 1_024;

    /// The pause before a command is applied again whose state was unavailable.
    private static final long RETRY_NANOS = 100_000_000;

    /// Each further storage fault doubles that pause.
    private static final Backoff REBUILDS = new Backoff(RETRY_NANOS, 10_000_000_000L);

    private final Queue<Work<R>> queue = new ConcurrentLinkedQueue<>();
    private final DirectReads direct = new DirectReads(this::isIdle, this::enqueueReads);
    private final Lane lane;
    private final LaneRuntime runtime;
    private final TimeSlice slice;
    private final StateMachineAdapter<R> machine;
    private final MemberLogger log;
    private final Executor logReader;
    private final CommittedLog committedLog;
    private final AppliedState<R> state;
    private final SnapshotStore snapshotStore;
    private final SnapshotBuilder snapshots;
    private final Consumer<Throwable> onFailure;

    private final CommandsAwaitingApply<R> awaited = new CommandsAwaitingApply<>();
    private final CommandsInDoubt<R> inDoubt;
    private final ReadsAwaitingApply reads = new ReadsAwaitingApply();
    private volatile long completedIndex;
    private Consumer<PeerMessage.AppliedDigest> onSpan = unused -> {};
    private volatile Runnable onRun = () -> {};
    private volatile Runnable fetchSnapshot = () -> {};
    private volatile LongConsumer onRestoring = bytes -> {};
    private final Consumer<List<PendingRequest.Read<?>>> readRunner = this::runReads;
    private long appliedCommands;

    /// The work in progress and its thread; null while the lane is idle.
    private volatile @Nullable Work<R> current;

    private volatile @Nullable Thread thread;

    /// The rest of the work at which the last slice ended. It precedes the queue.
    private volatile @Nullable Work<R> interrupted;

    /// The last entry that the event loop has passed to this lane.
    private long committedIndex;

    /// Changed on the lane only.
    private volatile ApplyPhase phase;

    /// The applied index before the state was damaged.
    private volatile long rebuildsThrough;

    /// The recent storage faults. They count until long after the last pause has ended.
    private int faults;

    private long pauseEnd;

    private long listenerWakeAt = Long.MAX_VALUE;

    /// Set at shutdown; true once the grace period has expired and remaining work must be
    /// abandoned.
    private volatile @Nullable BooleanSupplier isLate;

    private volatile boolean isClosed;

    /// @param found the state recovered from disk
    /// @param logReader runs tasks that read the log
    public Applier(
            RaftSetup<R> setup,
            VersionGate gate,
            PersistedState found,
            SnapshotBuilder snapshots,
            CommittedLog committedLog,
            Executor logReader,
            Consumer<Throwable> onFailure) {
        runtime = setup.environment().runtime();
        slice = new TimeSlice(runtime);
        lane = runtime.lane("apply", () -> direct.runExclusively(this::runAndNotify));
        machine = StateMachineAdapter.of(setup.machine());
        log = setup.environment().logger(LOG);
        state = new AppliedState<>(machine, gate, setup.environment().observer());
        inDoubt = new CommandsInDoubt<>(committedLog, logReader, runtime::callBack);
        snapshotStore = setup.environment().snapshots();
        this.snapshots = snapshots;
        this.committedLog = committedLog;
        this.logReader = logReader;
        this.onFailure = onFailure;
        if (machine.recovers() && setup.environment().store().recovery().log().lastIndex() == 0) {
            machine.onEmptyLog();
        }
        var ahead = state.resume(found);
        if (ahead != null) {
            restore(ahead);
        } else if (machine.recovers()) {
            queue.add(new Work.Open<>());
        }
        phase = queue.isEmpty() ? new ApplyPhase.Applying() : new ApplyPhase.Opening();
        machine.onDamage(
                fault -> {
                    queue.add(new Work.Rebuild<>(fault));
                    lane.wake();
                },
                () -> {
                    var unused = snapshots.request();
                    considerSnapshot();
                });
    }

    /// The state machine has applied this entry, which the log lacks. As after a rebuild, reads and
    /// snapshots wait until the lane has reached it. Call this before the lane starts.
    public void startAhead(EntryId applied) {
        state.skipThrough(applied);
        rebuildsThrough = applied.index();
    }

    /// Sets how the leader is asked for its snapshot, when this member's own does not help.
    public void onUnusableSnapshot(Runnable fetchSnapshot) {
        this.fetchSnapshot = fetchSnapshot;
    }

    /// Sets what is told the number of bytes of each read from a snapshot that is being restored.
    public void onRestoring(LongConsumer listener) {
        onRestoring = listener;
    }

    /// True until the state machine has tried to load what was on disk at the start. Thread-safe.
    public boolean isOpening() {
        return phase instanceof ApplyPhase.Opening;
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
        return nextWork() == null && isIntact() && !isClosed && !isStopping();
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
        lane.wakeAt(
                phase instanceof ApplyPhase.Paused paused
                        ? Math.min(nanos, paused.retryAt())
                        : nanos);
    }

    /// The work in progress, or the next; null if there is none. Can be called on any thread.
    @Nullable Object nextWork() {
        var now = current;
        var next = now == null ? interrupted : now;
        return next == null ? queue.peek() : next;
    }

    /// Whether the lane waits to repeat a command or a rebuild. Can be called on any thread.
    boolean isPaused() {
        return phase instanceof ApplyPhase.Paused;
    }

    /// Whether the state is that of [#appliedIndex], and not being rebuilt. Can be called on any
    /// thread.
    public boolean isIntact() {
        return !phase.isStateLost() && state.index() >= rebuildsThrough;
    }

    /// Changes whenever an entry is applied, also during a rebuild. Can be called on any thread.
    long progress() {
        return state.index();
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
        if (work instanceof Work.Read<?> read) {
            PendingRequest.Read.expireDue(read.queries(), now);
        }
    }

    /// Begins shutdown. Remaining work may be abandoned, because a quorum has all entries. Aborts a
    /// snapshot restore immediately. Can be called on any thread.
    ///
    /// @param isLate whether the grace period has expired
    public void stop(BooleanSupplier isLate) {
        this.isLate = isLate;
    }

    private boolean isStopping() {
        return isLate != null;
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

    /// Never decreases. Can be called on any thread.
    public long appliedIndex() {
        return Math.max(state.index(), rebuildsThrough);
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
        slice.begin();
        try {
            if (phase instanceof ApplyPhase.Paused paused && !isClosed) {
                resumeIfDue(paused);
            }
            for (var done = 0; !isClosed && !mustAbandon(); done++) {
                var rest = interrupted;
                if (rest != null && !isReady(rest)) {
                    return; // What it waits for wakes the lane.
                }
                var mustYield =
                        done == ITEMS_PER_RUN_MAX
                                || (done > 0 && rest instanceof Work.Apply)
                                || slice.isOverForReads();
                if (mustYield && !isStopping()) {
                    lane.wake();
                    return;
                }
                var work = rest == null ? queue.poll() : rest;
                if (work == null) {
                    return;
                }
                current = work;
                if (rest != null) {
                    interrupted = null;
                }
                attempt(work);
                completedIndex = appliedIndex();
            }
        } catch (IOException | RuntimeException | Error e) {
            isClosed = true;
            if (!isStopping()) {
                onFailure.accept(e);
            }
        } finally {
            current = null;
        }
    }

    private boolean isReady(Work<R> work) {
        return work instanceof Work.Fetch<R> fetch
                ? fetch.entries().isDone()
                : work instanceof Work.Apply || hasNoView();
    }

    /// A view must not outlive the state that it shows, so one that is being written is aborted.
    private boolean hasNoView() {
        return snapshots.abort(lane::wake);
    }

    private void attempt(Work<R> work) throws IOException {
        try {
            execute(work);
        } catch (StateUnavailableException unavailable) {
            pause(phase.pausedUntil(runtime.now() + RETRY_NANOS));
            afterApply();
        } catch (StorageFault fault) {
            onFault(fault);
        }
        if (isOpening()) {
            phase = phase.loaded();
        }
        Callbacks.clearInterrupt();
        if (!inDoubt.isEmpty() && isIntact()) {
            inDoubt.resolve(state.last());
        }
    }

    private void execute(Work<R> work) throws IOException {
        switch (work) {
            case Work.Expect<R>(var first, var callers) ->
                    awaited.add(first, callers, state.last());
            case Work.Resolve<R>(var term, var afterIndex, var callers) ->
                    inDoubt.add(term, afterIndex, callers);
            case Work.Apply<R>(var index, var entries) -> onApply(index, entries);
            case Work.Fetch<R>(var index, var entries) -> onFetched(index, entries);
            case Work.Open<R>() -> onOpen();
            case Work.Rebuild<R>(var fault) -> onFault(fault);
            case Work.Restore<R>(var metadata) -> onRestore(metadata);
            case Work.CheckSnapshot<R>() -> takeSnapshotIfDue();
            case Work.Read<R>(var index, var queries) -> onRead(index, queries);
            case Work.End<R>(var index) -> {
                awaited.end(index);
                inDoubt.drain(CommandsAwaitingApply::failRemoved);
                reads.end(index);
            }
        }
    }

    // ---- Faults ----

    private void pause(ApplyPhase.Paused paused) {
        phase = paused;
        pauseEnd = paused.retryAt();
        wakeAt(listenerWakeAt);
    }

    private void onFault(StorageFault fault) {
        if (phase instanceof ApplyPhase.Damaged) {
            return;
        }
        faults = faults > 0 && runtime.now() - pauseEnd < 6 * REBUILDS.maxNanos() ? faults + 1 : 1;
        var nanos = REBUILDS.nanos(faults - 1);
        log.error(
                "{}. Rebuilding the state in {} ms, from {}",
                fault.getMessage(),
                nanos / 1_000_000,
                faults == 1
                        ? "the latest snapshot and the log"
                        : "a snapshot of the leader if one arrives");
        rebuildsThrough = appliedIndex();
        pause(new ApplyPhase.Damaged(runtime.now() + nanos));
        if (faults > 1) {
            fetchSnapshot.run();
        }
        takeSnapshotIfDue();
    }

    /// A snapshot that was received meanwhile skips a command whose state was unavailable.
    private void resumeIfDue(ApplyPhase.Paused paused) {
        var now = runtime.now();
        if (now >= paused.retryAt() && interrupted == null) {
            phase = paused.resumed();
            reads.expire(now);
            interrupted = new Work.Open<>();
        } else if (now >= paused.retryAt()) {
            pause(paused.pausedUntil(now + RETRY_NANOS));
        }
        wakeAt(listenerWakeAt > now ? listenerWakeAt : Long.MAX_VALUE);
    }

    private void onOpen() throws IOException {
        var latest = snapshotStore.latest();
        if (latest != null && (phase.isStateLost() || latest.last().index() > state.index())) {
            restoreLatest(latest);
        } else if (latest == null && machine.recovers()) {
            state.reopen();
            awaited.skipThrough(state.index());
        }
        phase = phase.loaded();
        onApply(committedIndex, null);
    }

    // ---- Entries ----

    private void onApply(long index, @Nullable List<Entry> entries) {
        committedIndex = Math.max(committedIndex, index);
        if (!isPaused()) {
            applyThrough(index, entries);
        }
        afterApply();
    }

    private void afterApply() {
        if (isIntact()) {
            reads.runThrough(state.index(), readRunner);
            takeSnapshotIfDue();
        }
    }

    private void applyThrough(long index, @Nullable List<Entry> entries) {
        if (entries != null && isNext(entries)) {
            applyAll(index, entries);
        }
        if (state.index() < index && interrupted == null) {
            var first = state.index() + 1;
            var fetched = new CompletableFuture<List<Entry>>();
            interrupted = new Work.Fetch<>(index, fetched);
            logReader.execute(() -> {
                try {
                    fetched.complete(committedLog.read(first, index, READ_BYTES_MAX));
                } catch (IOException failure) {
                    fetched.completeExceptionally(failure);
                }
                lane.wake();
            });
        }
    }

    /// If there are none, a snapshot has replaced them, and is restored next.
    private void onFetched(long index, CompletableFuture<List<Entry>> entries) throws IOException {
        if (entries.isCompletedExceptionally()) {
            throw (IOException) entries.exceptionNow();
        }
        if (!entries.resultNow().isEmpty()) {
            onApply(index, entries.resultNow());
        }
    }

    private void applyAll(long index, List<Entry> entries) {
        check(phase instanceof ApplyPhase.Applying, "entries are applied only to a loaded state");
        for (var next = (int) (state.index() + 1 - entries.getFirst().id().index());
                next < entries.size();
                next++) {
            var entry = entries.get(next);
            if (!state.isInBatch()) {
                if (mustAbandon()) {
                    return;
                }
                if (state.batches(entry)) {
                    state.beginBatch(entries, next);
                }
            }
            apply(entry);
            if (!state.isInBatch() && slice.isOverAfterEntry()) {
                interrupted = new Work.Apply<>(index, entries);
                return;
            }
        }
    }

    /// Earlier entries may have been replaced by a snapshot.
    private boolean isNext(List<Entry> entries) {
        return !entries.isEmpty() && entries.getFirst().id().index() <= state.index() + 1;
    }

    private void takeSnapshotIfDue() {
        if (phase.isStateLost()) {
            snapshots.reject(
                    new IOException("the state is damaged, and is being rebuilt: retry later"));
        } else if (isIntact()) {
            state.considerSnapshot(snapshots);
        }
    }

    private void onRestore(SnapshotMetadata metadata) throws IOException {
        committedIndex = Math.max(committedIndex, metadata.last().index());
        if (metadata.last().index() <= state.index() || phase.isStateLost()) {
            return;
        }
        if (hasNoView()) {
            restoreLatest(metadata);
            afterApply();
        } else {
            interrupted = new Work.Restore<>(metadata);
        }
    }

    /// The latest snapshot may be newer than the requested one; it then covers more committed
    /// entries.
    private void restoreLatest(SnapshotMetadata metadata) throws IOException {
        try (var snapshot = requireNonNull(snapshotStore.open(), "an installed snapshot exists");
                var content = snapshot.stream()) {
            var last = snapshot.metadata().last();
            check(
                    last.index() >= metadata.last().index(),
                    "a snapshot is kept until there is a newer one");
            state.restore(
                    snapshot.metadata(), new RestoreStream(content, this::isStopping, onRestoring));
            awaited.skipThrough(last.index());
            awaited.enter(last.term());
        } catch (IOException e) {
            var failure = new InstallFailure(e, 0, state.index());
            if (!isStopping() && failure.hasCode()) {
                failure.fields()
                        .log(
                                LOG,
                                Level.ERROR,
                                "cannot restore a snapshot: " + e.getMessage(),
                                null);
            }
            throw e;
        }
        snapshots.resetCounts();
    }

    private void apply(Entry entry) {
        var id = entry.id();
        if (id.term() > state.term()) {
            awaited.enter(id.term());
            Callbacks.clearInterrupt();
        }
        try {
            var result = state.apply(entry);
            var caller = entry.kind() == Entry.Kind.COMMAND ? takeCaller(id) : null;
            if (caller != null) {
                caller.complete(id, result);
                Callbacks.clearInterrupt();
            }
        } catch (StateMachineAdapter.Refusal refusal) {
            var caller = takeCaller(id);
            if (caller != null) {
                caller.fail(refusal.reason());
                Callbacks.clearInterrupt();
            }
        }
        if (EntriesDigest.isEnd(id.index())) {
            onSpan.accept(digest());
        }
        snapshots.count(NodeLimits.ENTRY_BYTES + entry.payloadBytes());
    }

    private @Nullable Command<R> takeCaller(EntryId id) {
        appliedCommands++;
        return awaited.take(id);
    }

    // ---- Reads ----

    private void onRead(long index, List<PendingRequest.Read<?>> queries) {
        if (index <= state.index() && isIntact()) {
            runReads(queries);
        } else {
            reads.add(index, queries);
        }
    }

    /// The reads that do not fit into the slice are queued again.
    private void runReads(List<PendingRequest.Read<?>> queries) {
        slice.beginReads();
        for (var next = 0; next < queries.size(); next++) {
            if ((slice.isOverForReads() && !isStopping()) || phase.isStateLost()) {
                queue.add(new Work.Read<>(0, queries.subList(next, queries.size())));
                return;
            }
            var thrown = queries.get(next).run();
            if (thrown != null && machine.isStorageFault(thrown)) {
                onFault(new StorageFault("a query threw " + thrown, thrown));
            }
            slice.onRead();
        }
    }

    // ---- Shutdown ----

    /// Stops the lane, and waits for the application's code on it. No read uses the state machine
    /// afterwards.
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
                case Work.Expect<R> expect -> callers.addAll(expect.callers());
                case Work.Resolve<R> resolve -> callers.addAll(resolve.callers());

                case Work.Read<R>(var index, var queries) -> reads.add(index, queries);
                default -> {}
            }
        }
        callers.forEach(caller -> caller.fail(maybeApplied));
        reads.failAll(unread);
    }
}
