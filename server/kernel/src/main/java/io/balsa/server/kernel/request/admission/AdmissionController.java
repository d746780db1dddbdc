package io.balsa.server.kernel.request.admission;

import static java.util.Objects.requireNonNull;

import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Admission control: how much work each principal may have in flight on a member, per [WorkClass].
/// Thread-safe.
///
/// A request over budget queues only behind requests of the same principal. That keeps the queues
/// that all clients share short: the Raft inbox, the log and the apply thread.
public final class AdmissionController {
    private static final int SHARES_WHEN_IDLE = 4;
    private static final int SHARES_WHEN_BUSY = 32;
    private static final int APPLY_SHARES = 8;

    /// About how long the apply thread takes to compare a key.
    private static final long KEY_NANOS = 50;

    private final ServiceRuntime.Cpus cpus;
    private final Map<WorkClass, FairQueue> queues = new EnumMap<>(WorkClass.class);
    private final Workers workers;
    private final Scheduler timer;
    private final Contention contention;

    /// @param timeoutNanos how long a request may wait for admission
    public AdmissionController(ServiceRuntime runtime, long timeoutNanos) {
        this.timer = runtime.scheduler();
        this.cpus = runtime.cpus();
        this.contention = new Contention(timer.nanoTime());
        this.workers = new Workers(runtime, timeoutNanos);
        for (var work : WorkClass.values()) {
            var limits =
                    new FairQueue.Limits(
                            Integer.MAX_VALUE,
                            work.unitsMax(),
                            work.waitingUnitsMax(),
                            timeoutNanos);
            queues.put(work, new FairQueue(limits, timer::nanoTime));
        }
    }

    /// Completes when the requester's budget has capacity for `units` of work.
    public CompletableFuture<FairQueue.Permit> admit(
            Requester requester, WorkClass work, int units) {
        if (work != WorkClass.PROBE && work != WorkClass.MONITORING) {
            contention.onRequest(requester.owner(), timer.nanoTime());
        }
        return requireNonNull(queues.get(work)).acquire(requester, units);
    }

    /// Returns a permit's units to their owner, after `pauseNanos` if that is positive.
    public void release(FairQueue.Permit permit, long pauseNanos) {
        permit.releaseAfter(pauseNanos, timer);
    }

    /// Runs an expensive task on one of the [Workers]. While there is [Contention], the owner is
    /// limited to a share of the machine's CPU time: 1/4, or 1/32 if no CPU is idle and every task
    /// therefore delays other requests.
    public <T> CompletableFuture<T> compute(Requester requester, Callable<T> task) {
        contention.onExpensiveTask(requester.owner());
        return workers.run(requester, this::pace, task);
    }

    /// Like [#compute], for a task that encodes a result. A worker that has just computed the
    /// result continues without queuing again, so results do not pile up between the steps, where
    /// no memory budget accounts for them.
    public <T> CompletableFuture<T> encode(Requester requester, Callable<T> task) {
        contention.onExpensiveTask(requester.owner());
        return workers.finish(requester, this::pace, task);
    }

    private long pace(long costNanos) {
        if (!contention.exists(timer.nanoTime())) {
            return 0;
        }
        return costNanos * (cpus.areBusy() ? SHARES_WHEN_BUSY : SHARES_WHEN_IDLE) / cpus.count();
    }

    /// Runs the dry run of a transaction that may visit `keys` keys. Clients of other members
    /// depend on the apply threads too, so the owner is always limited to a share of their time.
    public <T> CompletableFuture<T> dryRun(Requester requester, long keys, Callable<T> task) {
        contention.onExpensiveTask(requester.owner());
        return workers.run(
                requester,
                costNanos ->
                        Math.max(
                                pace(costNanos),
                                APPLY_SHARES * Math.max(costNanos, keys * KEY_NANOS)),
                task);
    }

    /// How many budgets are in use. It is 0 on a member without requests.
    public int budgetsInUse() {
        return workers.owners() + queues.values().stream().mapToInt(FairQueue::owners).sum();
    }
}
