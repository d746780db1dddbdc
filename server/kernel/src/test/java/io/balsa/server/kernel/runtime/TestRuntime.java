package io.balsa.server.kernel.runtime;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.Lane;
import io.balsa.server.kernel.runtime.memory.Ledger;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Real threads and timers with a clock that a test chooses, for unit tests of one service.
public final class TestRuntime
        implements ServiceRuntime, Scheduler, ServiceRuntime.Cpus, AutoCloseable {
    private final LongSupplier clock;
    private final Ledger memory = new Ledger(1 << 30);
    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();
    private final List<ExecutorService> pools = new ArrayList<>();

    public TestRuntime(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public Scheduler scheduler() {
        return this;
    }

    @Override
    public long nanoTime() {
        return clock.getAsLong();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        var timer = timers.schedule(task, delayNanos, NANOSECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public InstantSource wallClock() {
        return InstantSource.system();
    }

    @Override
    public RandomGenerator random() {
        return new Random();
    }

    /// The lane never runs: the test calls the service itself.
    @Override
    public Lane lane(String name, Runnable task) {
        return new IdleLane();
    }

    @Override
    public Executor background() {
        return Thread::startVirtualThread;
    }

    @Override
    public Executor pool(String name, int threads) {
        pools.add(Executors.newFixedThreadPool(threads));
        return pools.getLast();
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
        return this;
    }

    @Override
    public int count() {
        return 2;
    }

    @Override
    public boolean areBusy() {
        return false;
    }

    @Override
    public long allocatedBytes() {
        return 0;
    }

    @Override
    public void close() {
        timers.shutdownNow();
        pools.forEach(ExecutorService::shutdownNow);
    }
}
