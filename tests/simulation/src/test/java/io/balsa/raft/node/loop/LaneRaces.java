package io.balsa.raft.node.loop;

import static io.balsa.verification.race.RaceCheck.check;
import static io.balsa.verification.race.RaceCheck.inParallel;

import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.Applied;
import io.balsa.raft.RaftException;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.StandaloneDriver;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.network.MemoryNetwork;
import io.balsa.verification.race.CheckedLane;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/// The hand-overs between the threads of a member, for [io.balsa.verification.race.RaceCheck].
public final class LaneRaces {
    private static final MemberId SELF = MemberId.of(1);
    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);

    private final NodeMetrics metrics = new NodeMetrics(SELF, TIMING, () -> 0, Observer.NONE);
    private final CheckedLane lane = new CheckedLane();
    private final AtomicReference<Runnable> wakeLoop = new AtomicReference<>(() -> {});
    private final Inbox<Integer> inbox =
            new Inbox<>(
                    NodeLimits.DEFAULT,
                    metrics,
                    () -> false,
                    () -> wakeLoop.get().run(),
                    new StandaloneDriver());

    /// The loop takes every request.
    public void inbox() {
        var loop =
                new ThreadRuntime("race")
                        .lane("loop", () -> inbox.drain(1_024, LaneRaces::complete));
        wakeLoop.set(loop::wake);
        inParallel(() -> offer().join(), () -> offer().join());
        loop.closeWithin(0); // Lincheck does not intercept a timed join.
    }

    /// A request that arrives while the member stops fails.
    public void closingInbox() {
        var late = new AtomicReference<CompletableFuture<?>>();
        inParallel(
                () -> late.set(offer()), () -> inbox.close(new RaftException.Stopped("", false)));
        check(late.get().isCompletedExceptionally(), "a request is left in a closed inbox");
    }

    private CompletableFuture<?> offer() {
        var future = new CompletableFuture<Applied<Integer>>();
        inbox.offer(
                new Inbox.Item.Propose<>(
                        new PendingRequest.Command<>(ByteBuffer.allocate(1), future)));
        return future;
    }

    private static void complete(Inbox.Item<Integer> item) {
        requireNonNull(((Inbox.Item.Propose<Integer>) item).pending().future()).complete(null);
    }

    /// Every job is written and reported, in order, by a log that completes on another thread.
    public void diskWriter() {
        var submitted = new ConcurrentLinkedQueue<Runnable>();
        var log = new MemoryLog();
        var store =
                new LogStore() {
                    @Override
                    public RecoveredLog recovery() {
                        return log.recovery();
                    }

                    @Override
                    public void write(LogWrite write) {
                        log.write(write);
                    }

                    @Override
                    public void submit(LogWrite write, Completion done) {
                        submitted.add(() -> LogStore.super.submit(write, done));
                    }

                    @Override
                    public void purge(EntryId through) {}

                    @Override
                    public List<Entry> read(long first, long last, long bytesMax) {
                        return List.of();
                    }

                    @Override
                    public void close() {}
                };
        @SuppressWarnings("NullAway") // The jobs send no messages.
        var writer =
                new DiskWriter(
                        environment(store),
                        Versions.NONE.directory(),
                        null,
                        inbox,
                        metrics,
                        LaneRaces::fail);
        writer.add(job(1));
        lane.runDue();

        inParallel(
                submitted.remove(),
                () -> {
                    writer.add(job(2));
                    lane.runDue();
                });

        lane.runDue();
        check(submitted.size() == 1, "a job is left in the queue");
        submitted.remove().run();
        var reported = new ArrayList<Inbox.Item<Integer>>();
        inbox.drain(1_024, reported::add);
        check(reported.getLast().equals(new Inbox.Item.Persisted<>(2)), "a job is not reported");
        check(log.read(1, 2, Long.MAX_VALUE).size() == 2, "a job is reported, but not written");
    }

    private static void fail(Throwable failure) {
        throw new AssertionError(failure);
    }

    private static DiskWriter.Job job(long index) {
        var write = new LogWrite(null, index - 1, List.of(Entry.blank(new EntryId(1, index))));
        return new DiskWriter.Job(index, write, 0, List.of());
    }

    /// A read on its caller's thread sees the state between two commands, and none is lost.
    public void applier() {
        var state = new int[2];
        StateMachine<Integer> machine = (_, _) -> state[0]++ + state[1]++;
        var setup = RaftSetup.of(SELF, TIMING, null, environment(new MemoryLog()), machine);
        var applied = new CompletableFuture<Applied<Integer>>();
        var applier =
                new Applier<>(
                        setup,
                        new VersionGate(setup, Charter.NONE),
                        RestoredState.of(setup, EntryId.NONE).state(),
                        new SnapshotBuilder(
                                setup.environment().snapshots(), SnapshotPolicy.DEFAULT, _ -> {}),
                        setup.environment().store()::read,
                        Runnable::run,
                        LaneRaces::fail);
        var reading = new CompletableFuture<Runnable>();
        var isWhole = new CompletableFuture<Boolean>();
        var id = new EntryId(1, 1);

        applier.read(
                0,
                List.of(
                        new PendingRequest.Read<>(
                                () -> state[0] == state[1],
                                isWhole,
                                Long.MAX_VALUE,
                                reading::complete,
                                false)));
        inParallel(
                reading.join(),
                () -> {
                    applier.expect(
                            id,
                            List.of(new PendingRequest.Command<>(ByteBuffer.allocate(1), applied)));
                    applier.apply(
                            1, List.of(new Entry(id, Entry.Kind.COMMAND, ByteBuffer.allocate(1))));
                    applier.wake();
                    lane.runDue();
                });

        lane.runDue();
        check(applied.isDone(), "a command is lost");
        check(isWhole.getNow(false), "a read is lost, or has seen half of a command");
    }

    private RaftSetup.Environment environment(LogStore store) {
        var transport = new MemoryNetwork().open(SELF);
        return new RaftSetup.Environment(
                lane,
                store,
                DiskSnapshots.inMemory(),
                transport,
                new SplittableRandom(1),
                Observer.NONE);
    }
}
