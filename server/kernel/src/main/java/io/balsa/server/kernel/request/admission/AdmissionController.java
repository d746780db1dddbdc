package io.balsa.server.kernel.request.admission;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongUnaryOperator;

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

    /// Tells whether expensive work is in the way of other owners: whether they keep sending more
    /// than ten requests per second. An occasional request is no reason to slow anybody down.
    ///
    /// Thread-safe. Requests that race may be counted as one.
    static final class Contention {
        private static final long REQUEST_NANOS = MILLISECONDS.toNanos(100);
        private static final long THRESHOLD_NANOS = SECONDS.toNanos(1);

        /// Contention outlasts its last request by at most this, minus the threshold.
        private static final long LEAD_NANOS_MAX = SECONDS.toNanos(3);

        /// The owner of the latest expensive task.
        private volatile @Nullable Object worker;

        /// Each request of another owner moves this ahead of the clock, which catches up in
        /// between.
        private volatile long markNanos;

        Contention(long nowNanos) {
            this.markNanos = nowNanos;
        }

        void onExpensiveTask(Object owner) {
            worker = owner;
        }

        void onRequest(Object owner, long nowNanos) {
            var other = worker;
            if (other != null && !other.equals(owner)) {
                var lead = Math.max(0, markNanos - nowNanos) + REQUEST_NANOS;
                markNanos = nowNanos + Math.min(lead, LEAD_NANOS_MAX);
            }
        }

        boolean exists(long nowNanos) {
            return markNanos - nowNanos > THRESHOLD_NANOS;
        }
    }

    /// The thread pool for work whose cost the client controls: large reads, searches, and decoding
    /// and encoding large messages. Thread-safe.
    ///
    /// Owners are served round-robin and none gets all threads, so another owner's task can start
    /// immediately. The cost of each task is measured, and an owner that exceeds its rate is
    /// paused.
    static final class Workers {
        private static final int WAITING_MAX = 16_384;

        /// Allocations cost time later, when a garbage collection pauses all requests.
        private static final long COLLECTION_NANOS_PER_BYTE = 2;

        private static final long BURST_NANOS = MILLISECONDS.toNanos(500);

        /// The maximum pause for one task. Well below the timeout of the requests queued behind it.
        private static final long PAUSE_NANOS_MAX = SECONDS.toNanos(2);

        /// The owner whose task the current thread is running.
        private static final ScopedValue<Object> TURN = ScopedValue.newInstance();

        private final FairQueue queue;

        private final Pacer pacer = new Pacer(BURST_NANOS);
        private final Scheduler timer;
        private final ServiceRuntime.Cpus cpus;
        private final Executor threads;

        /// @param timeoutNanos how long a task may wait for a thread
        Workers(ServiceRuntime runtime, long timeoutNanos) {
            this.timer = runtime.scheduler();
            this.cpus = runtime.cpus();
            // Half of the CPUs for one owner. The other half is for the rest of the member.
            var ownerThreads = Math.max(1, cpus.count() / 2);
            var limits =
                    new FairQueue.Limits(ownerThreads + 1, ownerThreads, WAITING_MAX, timeoutNanos);
            this.queue = new FairQueue(limits, timer::nanoTime);
            this.threads = runtime.pool("worker-", ownerThreads + 1);
        }

        /// Runs `task` when the requester is scheduled. The future completes on the worker, and its
        /// dependent stages count as part of the task.
        ///
        /// @param pace maps the cost of a task to the minimum interval between such tasks of its
        ///   owner, both in nanoseconds
        <T> CompletableFuture<T> run(
                Requester requester, LongUnaryOperator pace, Callable<T> task) {
            var result = new CompletableFuture<T>();
            var _ =
                    queue.acquire(requester, 1)
                            .whenComplete((permit, dropped) -> {
                                if (dropped != null) {
                                    result.completeExceptionally(dropped);
                                    return;
                                }
                                threads.execute(() -> {
                                    var pause =
                                            takeTurn(
                                                    requester.owner(),
                                                    pace,
                                                    () -> call(task, result));
                                    permit.releaseAfter(pause, timer);
                                });
                            });
            return result;
        }

        /// Like [#run], but inline if the current thread is already running a task of the same
        /// owner.
        <T> CompletableFuture<T> finish(
                Requester requester, LongUnaryOperator pace, Callable<T> task) {
            if (!TURN.isBound() || !TURN.get().equals(requester.owner())) {
                return run(requester, pace, task);
            }
            var result = new CompletableFuture<T>();
            call(task, result);
            return result;
        }

        /// Returns the nanoseconds for which the owner must pause afterwards.
        private long takeTurn(Object owner, LongUnaryOperator pace, Runnable task) {
            var start = timer.nanoTime();
            var allocatedBefore = cpus.allocatedBytes();
            ScopedValue.where(TURN, owner).run(task);
            var elapsed = timer.nanoTime() - start;
            var cost =
                    elapsed + (cpus.allocatedBytes() - allocatedBefore) * COLLECTION_NANOS_PER_BYTE;
            var period = Math.min(pace.applyAsLong(cost), elapsed + PAUSE_NANOS_MAX);
            return period == 0 ? 0 : pacer.charge(owner, period, start) - elapsed;
        }

        private static <T> void call(Callable<T> task, CompletableFuture<T> result) {
            try {
                result.complete(task.call());
            } catch (ValueUnavailableException damaged) {
                result.completeExceptionally(RequestFailure.of(damaged));
            } catch (Exception | Error failure) {
                result.completeExceptionally(failure);
            }
        }

        int owners() {
            return queue.owners();
        }
    }
}
