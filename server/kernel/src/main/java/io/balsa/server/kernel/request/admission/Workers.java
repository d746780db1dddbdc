package io.balsa.server.kernel.request.admission;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongUnaryOperator;

/// The thread pool for work whose cost the client controls: large reads, searches, and decoding and
/// encoding large messages. Thread-safe.
///
/// Owners are served round-robin and none gets all threads, so another owner's task can start
/// immediately. The cost of each task is measured, and an owner that exceeds its rate is paused.
final class Workers {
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
    /// @param pace maps the cost of a task to the minimum interval between such tasks of its owner,
    ///   both in nanoseconds
    <T> CompletableFuture<T> run(Requester requester, LongUnaryOperator pace, Callable<T> task) {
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
                                        takeTurn(requester.owner(), pace, () -> call(task, result));
                                permit.releaseAfter(pause, timer);
                            });
                        });
        return result;
    }

    /// Like [#run], but inline if the current thread is already running a task of the same owner.
    <T> CompletableFuture<T> finish(Requester requester, LongUnaryOperator pace, Callable<T> task) {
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
        var cost = elapsed + (cpus.allocatedBytes() - allocatedBefore) * COLLECTION_NANOS_PER_BYTE;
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
