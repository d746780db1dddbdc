package io.balsa.raft.node.apply;

import static io.balsa.raft.core.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.snapshot.InstallFailure;
import io.balsa.raft.node.snapshot.SnapshotBuilder;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

/// The apply lane. It applies committed entries to the [AppliedState], answers the callers of these
/// commands, and runs reads when enough is applied.
public final class Applier<R> {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    /// How much is read from disk at once when catching up after a restart.
    private static final long READ_BYTES_MAX = 4 << 20;

    /// Callbacks can add work without end, and the lane may share its thread with others.
    private static final int WORK_OF_A_RUN_MAX = 1_024;

    /// Work for the apply lane.
    sealed interface Work<R> {
        /// The entries from `first` on are the commands of these callers.
        record Expect<R>(EntryId first, List<Command<R>> callers) implements Work<R> {}

        /// Apply entries up to `index`. If `entries` is null, read them from disk.
        record Apply<R>(long index, @Nullable List<Entry> entries) implements Work<R> {}

        /// Restore the newest snapshot, which contains everything up to `metadata` at least.
        record Restore<R>(SnapshotMetadata metadata) implements Work<R> {}

        /// Check whether a snapshot is due.
        record Consider<R>() implements Work<R> {}

        /// Nothing after `index` will come, because this member has left its group.
        record End<R>(long index) implements Work<R> {}

        /// Run these reads when `index` is applied.
        record Ask<R>(long index, List<PendingRequest.Read<?>> queries) implements Work<R> {}
    }

    private final Queue<Work<R>> queue = new ConcurrentLinkedQueue<>();
    private final DirectReads direct = new DirectReads(this::isIdle, this::takeOver);
    private final Lane lane;
    private final AppliedState<R> state;
    private final LogStore store;
    private final @Nullable SnapshotStore snapshotStore;
    private final @Nullable SnapshotBuilder snapshots;
    private final Consumer<Throwable> onFailure;

    private final CommandsAwaitingApply<R> awaited = new CommandsAwaitingApply<>();
    private final ReadsAwaitingApply reads = new ReadsAwaitingApply();
    private volatile long answeredIndex;
    private Consumer<PeerMessage.AppliedDigest> onSpan = _ -> {};
    private volatile Runnable onRun = () -> {};
    private final BiConsumer<EntryId, R> onResult = this::answer;
    private long appliedCommands;

    /// The work in progress, and its thread; null while the lane sleeps.
    private volatile @Nullable Work<R> current;

    private volatile @Nullable Thread thread;

    /// Set when the member ends: must the lane leave the rest of its work?
    private volatile @Nullable BooleanSupplier isLate;

    private volatile boolean isClosed;

    /// @param found what there is on disk
    /// @param snapshots null if this member takes none
    public Applier(
            RaftSetup<R> setup,
            PersistedState found,
            @Nullable SnapshotBuilder snapshots,
            Consumer<Throwable> onFailure) {
        lane = setup.environment().runtime().lane("apply", () -> direct.without(this::runAndTell));
        state = new AppliedState<>(setup.machine(), setup.environment().observer());
        store = setup.environment().store();
        snapshotStore = setup.environment().snapshots();
        this.snapshots = snapshots;
        this.onFailure = onFailure;
        var ahead = state.resume(found);
        if (ahead != null) {
            restore(ahead);
        }
    }

    /// Passes a digest of applied entries to `listener` when it is time to compare, on the apply
    /// lane.
    void onSpan(Consumer<PeerMessage.AppliedDigest> listener) {
        onSpan = listener;
    }

    /// Lets `listener` know, on the lane, whenever more may have been applied.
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

    public void apply(long index, @Nullable List<Entry> entries) {
        queue.add(new Work.Apply<>(index, entries));
    }

    public void restore(SnapshotMetadata metadata) {
        queue.add(new Work.Restore<>(metadata));
    }

    /// Nothing after `index` will be applied, so nobody needs to wait for it.
    public void end(long index) {
        queue.add(new Work.End<>(index));
    }

    /// Looks soon whether a snapshot is due.
    public void considerSnapshot() {
        queue.add(new Work.Consider<>());
        lane.wake();
    }

    /// Runs reads when `index` is applied. Wake the lane if it [#hasWork] then.
    public void ask(long index, List<PendingRequest.Read<?>> queries) {
        if (index > answeredIndex || !direct.offer(queries)) {
            queue.add(new Work.Ask<>(index, queries));
        }
    }

    private boolean isIdle() {
        return nextWork() == null && !isClosed && isLate == null;
    }

    /// Runs reads on the lane after all.
    private void takeOver(List<PendingRequest.Read<?>> queries) {
        queue.add(new Work.Ask<>(0, queries));
        lane.wake();
    }

    public boolean hasWork() {
        return !queue.isEmpty();
    }

    /// Lets the lane begin with what it was asked to do. Not done for each piece of work: every
    /// time costs.
    public void wake() {
        lane.wake();
    }

    /// Looks again at that time, at the latest, although there may be nothing to do. Only on the
    /// lane.
    public void wakeAt(long nanos) {
        lane.wakeAt(nanos);
    }

    /// The work in progress, or the next; null if there is none. Can be called on any thread.
    @Nullable Object nextWork() {
        var now = current;
        return now == null ? queue.peek() : now;
    }

    /// The working thread; null if there is none. Can be called on any thread.
    @Nullable Thread thread() {
        return current == null ? null : thread;
    }

    /// Fails the reads that have expired at `now`, even if the lane is busy. Can be called on any
    /// thread.
    public void expireReads(long now) {
        expireReads(current, now);
        queue.forEach(work -> expireReads(work, now));
    }

    /// The same for those that wait for the threads of their callers.
    void expireDirectReads(long now) {
        direct.expire(now);
    }

    private static void expireReads(@Nullable Work<?> work, long now) {
        if (work instanceof Work.Ask<?>(_, var queries)) {
            PendingRequest.Read.expireDue(queries, now);
        }
    }

    /// Lets the lane end, even if there is work left, because the log has everything. Stops reading
    /// a snapshot at once. Can be called on any thread.
    ///
    /// @param isLate must it leave the rest now?
    public void stop(BooleanSupplier isLate) {
        this.isLate = isLate;
    }

    private boolean mustLeave() {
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

    /// All callers whose commands are at or before this index were answered.
    public long answeredIndex() {
        return answeredIndex;
    }

    private void runAndTell() {
        run();
        try {
            onRun.run();
        } catch (RuntimeException | Error e) {
            isClosed = true; // At once, because the state may be wrong.
            throw e;
        }
    }

    /// One run of the lane.
    public void run() {
        thread = Thread.currentThread();
        try {
            for (var done = 0; !isClosed && !mustLeave(); done++) {
                if (done == WORK_OF_A_RUN_MAX && isLate == null) {
                    lane.wake();
                    return;
                }
                var work = queue.poll();
                if (work == null) {
                    return;
                }
                current = work;
                switch (work) {
                    case Work.Expect<R>(var first, var callers) ->
                            awaited.add(first, callers, state.last());
                    case Work.Apply<R>(var index, var entries) -> onApply(index, entries);
                    case Work.Restore<R>(var metadata) -> onRestore(metadata);
                    case Work.Consider<R>() -> considerNow();
                    case Work.Ask<R>(var index, var queries) -> onAsk(index, queries);
                    case Work.End<R>(var index) -> {
                        awaited.end(index);
                        reads.end(index);
                    }
                }
                answeredIndex = state.index();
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

    private void onApply(long index, @Nullable List<Entry> entries) throws IOException {
        if (entries != null && isNext(entries)) {
            applyAll(entries);
        }
        while (state.index() < index && !mustLeave()) {
            var more = store.read(state.index() + 1, index, READ_BYTES_MAX);
            if (more.isEmpty()) {
                return; // A snapshot has taken their place: it is restored next.
            }
            applyAll(more);
        }
        reads.ask(state.index());
        considerNow();
    }

    private void applyAll(List<Entry> entries) {
        for (var entry : entries) {
            if (mustLeave()) {
                return;
            }
            apply(entry);
        }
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

    /// The newest snapshot may be newer than the requested one. Then it contains more committed
    /// entries.
    private void onRestore(SnapshotMetadata metadata) throws IOException {
        if (metadata.last().index() <= state.index()) {
            return;
        }
        var store = requireNonNull(snapshotStore, "what was installed came from a store");
        try (var snapshot = requireNonNull(store.open(), "what was installed is there");
                var content = snapshot.stream()) {
            var last = snapshot.metadata().last();
            check(
                    last.index() >= metadata.last().index(),
                    "snapshots stay until there is a newer one");
            state.restore(snapshot.metadata(), new Content(content));
            awaited.passOver(last.index());
            awaited.enter(last.term());
        } catch (IOException e) {
            var failure = new InstallFailure(e, 0, state.index());
            if (isLate == null && failure.hasCode()) {
                failure.addTo(LOG.atError()).log("cannot restore a snapshot: {}", e.getMessage());
            }
            throw e;
        }
        if (snapshots != null) {
            snapshots.countAnew();
        }
        reads.ask(state.index());
    }

    private void apply(Entry entry) {
        var id = entry.id();
        if (id.index() <= state.index()) {
            return; // In the snapshot that was restored.
        }
        if (id.term() > state.term()) {
            awaited.enter(id.term());
        }
        state.apply(entry, onResult);
        if (EntriesDigest.isEnd(id.index())) {
            onSpan.accept(digest());
        }
        if (snapshots != null) {
            snapshots.count(NodeLimits.ENTRY_BYTES + entry.payloadBytes());
        }
    }

    private void answer(EntryId id, R result) {
        appliedCommands++;
        var caller = awaited.take(id);
        if (caller != null) {
            caller.complete(id, result);
        }
    }

    private void onAsk(long index, List<PendingRequest.Read<?>> queries) {
        if (index <= state.index()) {
            queries.forEach(PendingRequest.Read::ask);
        } else {
            reads.add(index, queries);
        }
    }

    /// Ends the lane. Returns false when the run under way takes longer than `nanos`.
    public boolean closeWithin(long nanos) {
        return lane.closeWithin(nanos);
    }

    /// Ends the lane. No read uses the state machine afterwards.
    public void close() {
        lane.close();
        direct.without(() -> isClosed = true);
    }

    /// Fails everybody who still waits. Only call this when the lane has ended.
    public void refuseAll(RaftException.Stopped unanswered, RaftException.Stopped unread) {
        isClosed = true;
        direct.refuseAll(unread);
        var rest = new ArrayDeque<>(queue);
        queue.clear();
        var callers = new ArrayList<Command<R>>();
        awaited.drain(callers::add);
        for (var work : rest) {
            switch (work) {
                case Work.Expect<R>(_, var late) -> callers.addAll(late);
                case Work.Apply<R> _, Work.Restore<R> _, Work.Consider<R> _, Work.End<R> _ -> {}
                case Work.Ask<R>(var index, var queries) -> reads.add(index, queries);
            }
        }
        callers.forEach(caller -> caller.fail(unanswered));
        reads.refuseAll(unread);
    }

    /// The content from which a state machine is restored. Stops when the member ends.
    private final class Content extends FilterInputStream {
        Content(InputStream content) {
            super(content);
        }

        @Override
        public int read() throws IOException {
            checkNotEnding();
            return super.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            checkNotEnding();
            return super.read(target, offset, length);
        }

        private void checkNotEnding() throws IOException {
            if (isLate != null) {
                throw new IOException("the member ends");
            }
        }
    }
}
