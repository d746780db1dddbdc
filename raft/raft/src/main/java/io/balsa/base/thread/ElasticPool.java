package io.balsa.base.thread;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// A pool for application code that keeps `size` threads at work, however many are stuck in it.
///
/// While tasks wait, it checks regularly which threads have been in one task for long, and adds a
/// thread for each. They end when the stuck ones return. An idle pool checks nothing.
public final class ElasticPool implements Executor, AutoCloseable {
    /// Ten times a slice of the apply lane.
    private static final long STUCK_NANOS = 100_000_000;

    private static final long CHECK_NANOS = 25_000_000;
    private static final int ADDED_THREADS_MAX = 1_024;
    private static final long IDLE = Long.MAX_VALUE;

    private final int size;
    private final ScheduledExecutorService timers;
    private final ThreadPoolExecutor pool;
    private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private final AtomicInteger started = new AtomicInteger();

    /// @param name the prefix of the threads' names
    public ElasticPool(String name, int size, ScheduledExecutorService timers) {
        this.size = size;
        this.timers = timers;
        pool =
                new ThreadPoolExecutor(
                        size,
                        size,
                        0,
                        NANOSECONDS,
                        new LinkedBlockingQueue<>(),
                        work -> new Worker(work, name + started.incrementAndGet()),
                        (task, closed) -> closed.getThreadFactory().newThread(task).start());
    }

    /// After [#close], the task gets a thread of its own.
    @Override
    public void execute(Runnable task) {
        pool.execute(() -> run(task));
        if (!isChecking.get() && isChecking.compareAndSet(false, true)) {
            scheduleCheck();
        }
    }

    private static void run(Runnable task) {
        var worker = (Worker) Thread.currentThread();
        worker.busySince = System.nanoTime();
        try {
            task.run();
        } finally {
            worker.busySince = IDLE;
        }
    }

    private void scheduleCheck() {
        var unused = timers.schedule(this::check, CHECK_NANOS, NANOSECONDS);
    }

    /// A thread that waits costs no CPU, and the next tasks may block too, so it gets two.
    private void check() {
        isChecking.set(false);
        var now = System.nanoTime();
        var isBacklogged = !pool.getQueue().isEmpty();
        var added = 0;
        for (var worker : workers) {
            var since = worker.busySince;
            if (since != IDLE && now - since >= STUCK_NANOS) {
                added += isBacklogged && worker.getState() != Thread.State.RUNNABLE ? 2 : 1;
            }
        }
        resize(size + Math.min(added, ADDED_THREADS_MAX));
        if ((isBacklogged || added > 0) && isChecking.compareAndSet(false, true)) {
            scheduleCheck();
        }
    }

    private void resize(int threads) {
        if (threads > pool.getMaximumPoolSize()) {
            pool.setMaximumPoolSize(threads);
            pool.setCorePoolSize(threads);
        } else if (threads < pool.getMaximumPoolSize()) {
            pool.setCorePoolSize(threads);
            pool.setMaximumPoolSize(threads);
        }
    }

    @Override
    public void close() {
        pool.shutdown();
    }

    private final class Worker extends Thread {
        volatile long busySince = IDLE;

        Worker(Runnable work, String name) {
            super(work, name);
            setDaemon(true);
        }

        @Override
        public void run() {
            workers.add(this);
            try {
                super.run();
            } finally {
                workers.remove(this);
            }
        }
    }
}
