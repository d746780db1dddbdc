package io.balsa.server.main.process;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;

import io.balsa.base.Lane;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.Ledger;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.random.RandomGenerator;

/// Runs the services of one member on real threads and clocks. Thread-safe.
public final class ProcessRuntime implements ServiceRuntime, Scheduler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessRuntime.class);
    private static final long IDLE_SECONDS = 10;

    private final ScheduledThreadPoolExecutor timers;
    private final Ledger memory = Ledger.ofHeap(Runtime.getRuntime().maxMemory());
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();
    private final ThreadRuntime lanes = new ThreadRuntime("service");
    private final SecureRandom random = new SecureRandom();
    private final ProcessCpus cpus = new ProcessCpus();

    public ProcessRuntime() {
        this("scheduler");
    }

    /// @param name of the scheduler's thread
    public ProcessRuntime(String name) {
        var threads = Thread.ofPlatform().daemon().name(name).factory();
        timers = new ScheduledThreadPoolExecutor(1, threads, new DiscardPolicy());
        timers.setRemoveOnCancelPolicy(true);
    }

    @Override
    public Scheduler scheduler() {
        return this;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        var timer = timers.schedule(() -> runLogged(task), delayNanos, NANOSECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public void execute(Runnable task) {
        timers.execute(() -> runLogged(task));
    }

    int pendingTimers() {
        return timers.getQueue().size();
    }

    /// The executor would keep the exception in a future that is never read.
    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            LOG.error("a scheduled task failed", failure);
        }
    }

    @Override
    public InstantSource wallClock() {
        return InstantSource.system();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return lanes.lane(name, task);
    }

    @Override
    public Executor background() {
        return Thread::startVirtualThread;
    }

    /// Its threads exit when they are idle.
    @Override
    public Executor pool(String name, int threads) {
        var pool =
                new ThreadPoolExecutor(
                        threads,
                        threads,
                        IDLE_SECONDS,
                        SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().daemon().name(name, 1).factory(),
                        new DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        pools.add(pool);
        return pool;
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
        return future.join();
    }

    @Override
    public Ledger memory() {
        return memory;
    }

    @Override
    public Cpus cpus() {
        return cpus;
    }

    /// Stops the timers, and lets the pools finish the tasks that they have accepted.
    @Override
    public void close() {
        timers.shutdownNow();
        pools.forEach(ExecutorService::shutdown);
    }

    /// The CPUs of this machine or container. Thread-safe.
    static final class ProcessCpus implements ServiceRuntime.Cpus {
        private static final double HIGH = 0.7;
        private static final long SAMPLE_NANOS = MILLISECONDS.toNanos(200);
        private static final long STALE_NANOS = SECONDS.toNanos(5);

        private final int count = Runtime.getRuntime().availableProcessors();

        // Guarded by this.
        private boolean areBusy;
        private long sampledAt = System.nanoTime() - SAMPLE_NANOS;

        @Override
        public int count() {
            return count;
        }

        @Override
        public synchronized boolean areBusy() {
            var now = System.nanoTime();
            if (now - sampledAt >= SAMPLE_NANOS) {
                // A sample is the average since the last one, which hides the start of a burst.
                areBusy = load() > HIGH || now - sampledAt > STALE_NANOS;
                sampledAt = now;
            }
            return areBusy;
        }

        private static double load() {
            return ManagementFactory.getOperatingSystemMXBean()
                            instanceof OperatingSystemMXBean system
                    ? system.getCpuLoad()
                    : 0;
        }

        @Override
        public long allocatedBytes() {
            return Threads.BEAN instanceof ThreadMXBean threads
                    ? threads.getCurrentThreadAllocatedBytes()
                    : 0;
        }

        /// Finding the bean is slow, and should not delay startup.
        private static final class Threads {
            static final Object BEAN = ManagementFactory.getThreadMXBean();
        }
    }
}
