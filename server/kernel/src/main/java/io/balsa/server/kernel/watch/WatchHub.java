package io.balsa.server.kernel.watch;

import io.balsa.base.Lane;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.watch.JobStack.Job;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Delivers the changes of this member's store to all watches.
///
/// **Guarantees.** A watch gets every change of its keys exactly once and in revision order, or is
/// cancelled with a reason. A revision is never split across batches. A progress notification never
/// runs ahead of the events sent. The client's permission is checked before every response with
/// events or progress.
///
/// **No buffering.** Events are read from the store's [KeyChangeLog], and a watch's position is
/// just its next revision. Nothing is queued for a watch that is behind, so a slow client costs no
/// memory and never blocks the apply thread. If the history that it still needs is compacted, the
/// watch is cancelled.
///
/// **Threads.** One thread owns all watch state, and makes all calls to a [WatchClient] until the
/// hub is closed; then the closing thread notifies the remaining clients. Other threads only open
/// streams and enqueue requests. The apply thread only wakes the hub's thread.
///
/// **Disk.** Old changes and their values are read by other threads ([GroupReader]), and so are the
/// values of a revision that is too large for memory ([EventBatch#isLarge]). Each read holds a pin.
/// If a value cannot be read, the streams that need it fail, and their clients resume on another
/// member.
///
/// **Fairness.** Each principal is a [WatchOwner] with its own request queue, watch index and
/// position in the log, so it can fall behind without delaying others.
///
/// - All work is split into steps ([JobStack]) whose cost does not grow with the number of watches.
///   The longest steps read, sort or deliver one revision, so the store's limits bound them.
/// - An owner runs for a time slice of half a millisecond. The next slice goes to the owner that
///   has recently used the least time ([OwnerQueue]).
/// - On a small machine, an owner's backlog gets a quarter of the thread's time while other owners
///   have watches, which leaves CPU for writes.
/// - An idle owner costs nothing until a change falls within its keys ([IdleOwners]).
/// - Watches are charged to their owner's share of the member's memory ([WatchBudget]).
///
/// **Invariant.** An owner that has a watch is in exactly one place: running, in the run queue,
/// among the idle owners or, if its watches are paused or wait for the disk, waiting for a request.
///
/// **Crashes.** Nothing here is durable. After a crash, clients recreate their watches on any
/// member, from the next revision that they need. An unexpected exception on the hub's thread
/// completes [#failure], which shuts the member down rather than let watches silently miss events.
public final class WatchHub implements AutoCloseable {
    /// With more CPUs than this, a busy hub does not slow the other threads down.
    private static final int SMALL_MACHINE_CPUS = 4;

    /// On a small machine, an owner with competitors gets one part in this many of the time.
    private static final int SMALL_MACHINE_PRICE = 4;

    /// After a turn with this many revisions, more will follow soon. They are batched for
    /// [#COLLECT_NANOS], which is less than the write latency under such load.
    private static final int BUSY_REVISIONS = 16;

    private static final long COLLECT_NANOS = 2_000_000;

    /// The threads that read the disk for watches.
    private static final int READER_THREADS = 2;

    private final KeyChangeLog log;
    private final EventEncoder encoder;
    private final DiskReads disk;
    private final LongSupplier clock;
    private final ConcurrentMap<Object, WatchOwner> owners = new ConcurrentHashMap<>();
    private final Set<WatchStream> streams = Collections.synchronizedSet(new LinkedHashSet<>());

    /// Owners with new requests.
    private final Queue<WatchOwner> signalled = new ConcurrentLinkedQueue<>();

    private final Lane lane;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /// Whether new changes must wake the thread.
    private volatile boolean awaitsChanges;

    private volatile boolean isClosed;

    private volatile WatchStatistics statistics = WatchStatistics.NONE;

    // Only the hub's thread uses the fields below.
    private final RandomGenerator random;
    private final WatchBudget budget;
    private final OwnerQueue queue;
    private final IdleOwners idle;
    private final EncodingCache encodings;
    private final List<Runnable> lastTasks = new ArrayList<>();
    private final ProgressSchedule schedule;
    private long revisionBefore;
    private long behind;
    private long events;

    /// What the hub runs on.
    ///
    /// @param clock like [Scheduler#nanoTime]
    /// @param random need not be thread-safe
    /// @param lanes creates the hub's lane for its task
    record Environment(
            LongSupplier clock,
            RandomGenerator random,
            Function<Runnable, Lane> lanes,
            DiskReads disk) {}

    /// @param price see [OwnerQueue]
    WatchHub(
            KeyChangeLog log,
            EventEncoder encoder,
            WatchLimits limits,
            Ledger ledger,
            int price,
            Environment environment) {
        this.log = log;
        this.encoder = encoder;
        this.disk = environment.disk;
        this.clock = environment.clock;
        this.random = environment.random;
        this.budget = new WatchBudget(limits, ledger);
        this.queue = new OwnerQueue(price, owner -> budget.hasOthersThan(owner.principal));
        this.idle = new IdleOwners(log, random, owner -> queue.add(owner, clock.getAsLong()));
        this.encodings = new EncodingCache(encoder);
        this.schedule = new ProgressSchedule(limits.progressIntervalNanos(), random);
        this.revisionBefore = log.lastRevision();
        this.lane = environment.lanes.apply(this::run);
        log.listen(this::onChanges);
    }

    /// Starts a hub, which becomes the only listener of the store's changes.
    public static WatchHub start(
            KvStore store, EventEncoder encoder, WatchLimits limits, ServiceRuntime runtime) {
        var log = store.changes();
        var isSmall = runtime.cpus().count() <= SMALL_MACHINE_CPUS;
        var price = isSmall ? SMALL_MACHINE_PRICE : 1;
        var environment =
                new Environment(
                        runtime.scheduler()::nanoTime,
                        new SplittableRandom(runtime.random().nextLong()),
                        task -> runtime.lane("watches", task),
                        new DiskReads(store::pin, runtime.pool("watch-reader-", READER_THREADS)));
        return new WatchHub(log, encoder, limits, runtime.memory(), price, environment);
    }

    /// Changes the limits. Existing watches stay.
    public void reload(WatchLimits limits) {
        budget.reload(limits);
        schedule.reload(limits.progressIntervalNanos());
    }

    /// Opens a stream of watches.
    ///
    /// @param owner the principal that the stream is charged to; equal objects share time and
    ///   memory
    /// @param connection identifies the client's connection, for the per-connection watch limit
    /// @param accessCheck returns why the client may not read some keys now, or null. It is called
    ///   for every response, and must be fast
    public WatchStream open(
            WatchClient client,
            Object owner,
            Object connection,
            Function<KeyRange, @Nullable Problem> accessCheck) {
        var stream =
                new WatchStream(
                        this, owners.compute(owner, this::retain), client, connection, accessCheck);
        streams.add(stream);
        if (isClosed) {
            stop(stream);
        }
        lane.wake();
        return stream;
    }

    private WatchOwner retain(Object principal, @Nullable WatchOwner known) {
        var owner = known;
        if (owner == null) {
            owner = new WatchOwner(principal, log, this::encode, disk, random, this::submit);
        }
        owner.streams++;
        return owner;
    }

    /// Removes a stream, and its owner if that has no other stream. Returns false if it was already
    /// removed.
    private boolean release(WatchStream stream) {
        if (!streams.remove(stream)) {
            return false;
        }
        owners.computeIfPresent(
                stream.owner().principal, (_, owner) -> --owner.streams == 0 ? null : owner);
        return true;
    }

    private byte[] encode(KeyChange change, boolean previous) {
        return (owners.size() > 1 ? encodings : encoder).encode(change, previous);
    }

    /// Wakes the thread if some watch is waiting for changes. Called on the apply thread.
    private void onChanges() {
        if (awaitsChanges) {
            awaitsChanges = false;
            lane.wake();
        }
    }

    /// Completes with the cause if the hub fails. No watch gets events after that.
    public CompletableFuture<Throwable> failure() {
        return failure.copy();
    }

    public WatchStatistics statistics() {
        return statistics;
    }

    /// Ends all streams, and tells their clients that the member is shutting down.
    @Override
    public void close() {
        isClosed = true;
        lane.close();
        disk.close();
        List.copyOf(streams).forEach(this::stop);
    }

    private void stop(WatchStream stream) {
        if (release(stream)) {
            stream.onStopped();
        }
    }

    /// Queues a request. May be called from any thread.
    void submit(WatchOwner owner, Job request) {
        if (isClosed) {
            return; // Clients may keep reconnecting to a removed member.
        }
        owner.submit(request);
        if (owner.isSignalled.compareAndSet(false, true)) {
            signalled.add(owner);
            lane.wake();
        }
    }

    private void run() {
        if (isClosed || failure.isDone()) {
            return;
        }
        try {
            awaitsChanges = false;
            var revision = revision();
            turn();
            scheduleTurn(revision - revisionBefore >= BUSY_REVISIONS);
            revisionBefore = revision;
        } catch (RuntimeException | Error broken) {
            failure.complete(broken);
        }
    }

    /// Finds the owners that have new work, and serves owners for about one slice.
    void turn() {
        var start = clock.getAsLong();
        schedule.run(start, WatchStream::queueProgressReport);
        var now = start;
        while (idle.hasWork() && now - start < OwnerQueue.SLICE_NANOS) {
            idle.step();
            now = clock.getAsLong();
        }
        for (var owner = signalled.poll(); owner != null; owner = signalled.poll()) {
            owner.isSignalled.set(false);
            if (!owner.isQueued) {
                idle.remove(owner);
                queue.add(owner, now);
            }
        }
        start = now;
        for (var owner = queue.poll(now); owner != null; ) {
            now = serve(owner, start + OwnerQueue.SLICE_NANOS);
            owner = now - start < OwnerQueue.SLICE_NANOS ? queue.poll(now) : null;
        }
        statistics = new WatchStatistics(streams.size(), budget.watches(), behind, events);
    }

    /// Serves an owner until its round or the turn ends. Returns the time.
    private long serve(WatchOwner owner, long endNanos) {
        var start = clock.getAsLong();
        var hasMore = true;
        while (hasMore) {
            hasMore = owner.step() && clock.getAsLong() - endNanos < 0;
        }
        lastTasks.forEach(Runnable::run);
        lastTasks.clear();
        var now = clock.getAsLong();
        queue.charge(owner, start, now);
        var keys = owner.interest();
        if (owner.hasWork()) {
            queue.add(owner, now);
        } else if (keys != null) {
            idle.add(owner, keys);
        }
        return now;
    }

    /// Requests the next turn for when there is something to do.
    private void scheduleTurn(boolean isBusy) {
        var now = clock.getAsLong();
        var nanos = Math.min(queue.nanosToNext(now), schedule.nanosToNext(now));
        if (nanos == 0) {
            lane.wake();
            return;
        }
        encodings.clear();
        var collects = isBusy && !idle.isEmpty();
        awaitsChanges = !collects && !idle.isEmpty();
        var pause = collects ? Math.min(nanos, COLLECT_NANOS) : nanos;
        if (idle.hasWork()) {
            lane.wake();
        } else {
            lane.wakeAt(pause == Long.MAX_VALUE ? Long.MAX_VALUE : now + pause);
        }
    }

    /// Runs a task at the end of the current slice. Call it on the hub's thread, such as from a
    /// [WatchClient].
    public void atEndOfTurn(Runnable task) {
        lastTasks.add(task);
    }

    /// The revision of the store.
    long revision() {
        return log.lastRevision();
    }

    WatchBudget budget() {
        return budget;
    }

    void remove(WatchStream stream) {
        release(stream);
        schedule.remove(stream);
    }

    /// Starts or stops the periodic progress notifications of a stream.
    void schedule(WatchStream stream, boolean isWanted) {
        if (isWanted) {
            schedule.add(stream, clock.getAsLong());
        } else {
            schedule.remove(stream);
        }
    }

    void countEvents(int more) {
        events += more;
    }

    void countBehind(int more) {
        behind += more;
    }

    /// Limits on watches.
    ///
    /// @param connectionWatchesMax the maximum number of watches per connection
    /// @param progressIntervalNanos the interval between progress notifications, for watches that
    ///   request them
    public record WatchLimits(int connectionWatchesMax, long progressIntervalNanos) {
        public static final int CONNECTION_WATCHES_MAX = 200_000;

        /// etcd's default.
        public static final long PROGRESS_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
    }

    /// Watch statistics.
    ///
    /// @param behind the number of watches that have not sent all changes yet, because they started
    ///   in the past or their clients are slow
    /// @param events the number of events sent since startup
    public record WatchStatistics(long streams, long watches, long behind, long events) {
        static final WatchStatistics NONE = new WatchStatistics(0, 0, 0, 0);
    }
}
