package io.balsa.server.service.admission;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/// What each principal may have a member do at the same time, by kind of [Work]. Thread-safe.
///
/// A request over the budget waits behind others of the same principal, and of nobody else. That
/// keeps the queues that all clients share short: the Raft inbox, the log and the apply thread.
public final class Budgets implements AutoCloseable {
    /// For so long after a request of another owner, expensive work is paced.
    private static final long CONTENTION_NANOS = SECONDS.toNanos(2);

    private static final int SHARES_WHEN_IDLE = 4;
    private static final int SHARES_WHEN_BUSY = 32;
    private static final int APPLY_SHARES = 8;

    /// About how long the apply thread takes to compare a key.
    private static final long KEY_NANOS = 50;

    private final CpuLoad load = new CpuLoad();
    private final Map<Work, FairQueue> queues = new EnumMap<>(Work.class);
    private final Workers workers;
    private final ScheduledExecutorService timer;

    private volatile @Nullable Object lastOwner;
    private volatile long contendedUntil = System.nanoTime();

    /// @param timer runs short tasks
    /// @param timeoutNanos how long a request may wait for its turn
    public Budgets(ScheduledExecutorService timer, long timeoutNanos) {
        this.timer = timer;
        this.workers = new Workers(timer, timeoutNanos);
        for (var work : Work.values()) {
            var limits =
                    new FairQueue.Limits(
                            Integer.MAX_VALUE,
                            work.unitsMax(),
                            work.waitingUnitsMax(),
                            timeoutNanos);
            queues.put(work, new FairQueue(limits, System::nanoTime));
        }
    }

    /// Completes when the claimant has room for so many units of work.
    public CompletableFuture<FairQueue.Permit> admit(Claimant claimant, Work work, int units) {
        if (work != Work.PROBE && work != Work.MONITORING && !claimant.owner().equals(lastOwner)) {
            if (lastOwner != null) {
                contendedUntil = System.nanoTime() + CONTENTION_NANOS;
            }
            lastOwner = claimant.owner();
        }
        return requireNonNull(queues.get(work)).acquire(claimant, units);
    }

    /// Gives the units of a permit back to their owner, after a pause if that is positive.
    public void release(FairQueue.Permit permit, long pauseNanos) {
        permit.releaseAfter(pauseNanos, timer);
    }

    /// Runs an expensive task on one of the [Workers]. While the member has other clients, the
    /// owner gets a share of the machine's CPU time: a quarter, or a thirty-second if no CPU is
    /// idle, and each task delays other requests.
    public <T> CompletableFuture<T> compute(Claimant claimant, Callable<T> task) {
        return workers.run(claimant, this::pace, task);
    }

    /// The same for a task that encodes a result. If a worker has just computed that result, it
    /// goes on in the same turn. So results do not pile up between the steps, where no memory
    /// budget counts them.
    public <T> CompletableFuture<T> encode(Claimant claimant, Callable<T> task) {
        return workers.finish(claimant, this::pace, task);
    }

    private long pace(long costNanos) {
        var now = System.nanoTime();
        if (now - contendedUntil >= 0) {
            return 0;
        }
        return costNanos * (load.isHigh(now) ? SHARES_WHEN_BUSY : SHARES_WHEN_IDLE) / Workers.CPUS;
    }

    /// Runs the check of a transaction that may look at so many keys. Clients of other members wait
    /// for the apply threads, too, so the owner always gets only a share of their time.
    public <T> CompletableFuture<T> rehearse(Claimant claimant, long keys, Callable<T> task) {
        return workers.run(
                claimant,
                costNanos ->
                        Math.max(
                                pace(costNanos),
                                APPLY_SHARES * Math.max(costNanos, keys * KEY_NANOS)),
                task);
    }

    @Override
    public void close() {
        workers.close();
    }
}
