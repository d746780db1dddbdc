package io.balsa.base.thread;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/// A [LaneRuntime] whose lanes share the threads of an executor. Any number of members may use it.
///
/// Lanes that run back to back on one thread avoid wake-ups, so with in-memory logs a single thread
/// gives the lowest latency for a single caller. But a lane that blocks on a disk or a state
/// machine keeps its thread, and heartbeats are delayed when none is left. Use a [ThreadRuntime]
/// for members with disks. Listeners also run on these threads: one that blocks on its member can
/// deadlock.
///
/// @param executor must run until the members are closed
/// @param timers wakes lanes at their deadlines, and must run as long
public record ExecutorRuntime(Executor executor, ScheduledExecutorService timers)
        implements LaneRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorRuntime.class);

    /// Uses one executor for lanes and timers. With thousands of members, two are faster, because a
    /// scheduled executor sorts each task among all pending timers.
    public ExecutorRuntime(ScheduledExecutorService executor) {
        this(executor, executor);
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public void callBack(Runnable completion) {
        Thread.startVirtualThread(completion);
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return new SharedLane(name, task);
    }

    private final class SharedLane implements Lane {
        private final String name;
        private final Runnable task;
        private final ReentrantLock running = new ReentrantLock();

        /// The wake-ups that no run has served yet. The first one schedules the run.
        private final AtomicInteger requests = new AtomicInteger();

        private volatile boolean isClosed;
        private volatile @Nullable Future<?> timer;
        private long timerNanos;

        SharedLane(String name, Runnable task) {
            this.name = name;
            this.task = task;
        }

        @Override
        public void wake() {
            if (!isClosed && requests.getAndIncrement() == 0) {
                executor.execute(this::run);
            }
        }

        private void run() {
            var served = requests.get();
            running.lock();
            try {
                if (!isClosed) {
                    task.run();
                }
            } catch (RuntimeException | Error e) {
                isClosed = true;
                LOG.error("task {} terminated unexpectedly", name, e);
            } finally {
                running.unlock();
            }
            if (requests.addAndGet(-served) > 0 && !isClosed) {
                executor.execute(this::run);
            }
        }

        /// Keeps an earlier timer: a spurious run is cheaper than a new timer for each run.
        @Override
        public void wakeAt(long nanos) {
            var now = System.nanoTime();
            var isEarlyEnough = timer != null && timerNanos - now > 0 && timerNanos - nanos <= 0;
            if (nanos != Long.MAX_VALUE && !isEarlyEnough) {
                cancelTimer();
                timerNanos = nanos;
                timer = timers.schedule(this::wake, nanos - now, NANOSECONDS);
            }
        }

        private void cancelTimer() {
            var set = timer;
            if (set != null) {
                set.cancel(false);
            }
        }

        @Override
        public void close() {
            closeWithin(Long.MAX_VALUE);
        }

        @Override
        public boolean closeWithin(long nanos) {
            isClosed = true;
            var hasEnded = ThreadRuntime.awaitUninterruptibly(nanos, this::awaitRun);
            cancelTimer();
            return hasEnded;
        }

        private boolean awaitRun(long nanos) throws InterruptedException {
            var hasEnded = running.tryLock(nanos, NANOSECONDS);
            if (hasEnded) {
                running.unlock();
            }
            return hasEnded;
        }
    }
}
