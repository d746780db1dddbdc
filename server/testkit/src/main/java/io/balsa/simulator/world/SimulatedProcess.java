package io.balsa.simulator.world;

import io.balsa.base.Lane;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.Ledger;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/// A process on a [Host]. Its tasks run after random delays, not while it is paused, and never
/// after it has crashed.
public final class SimulatedProcess implements ServiceRuntime, Scheduler {
    private static final Cpus CPUS = new TwoIdleCpus();

    private final World world;
    private final Ledger memory = new Ledger(1 << 28);
    private final Host host;
    private final SimulatedRuntime process;
    private final SplittableRandom delays;
    private final SplittableRandom random;
    private final Executor timers = serialExecutor();

    SimulatedProcess(World world, Host host, SimulatedRuntime process, SplittableRandom random) {
        this.world = world;
        this.host = host;
        this.process = process;
        this.delays = random.split();
        this.random = random;
    }

    /// The same process for the Raft library, and for pausing and crashing it.
    public SimulatedRuntime control() {
        return process;
    }

    /// Creates an executor that runs its tasks in order, like an event loop.
    public Executor serialExecutor() {
        var queue = new ArrayDeque<Runnable>();
        Runnable next = () -> queue.remove().run();
        return task -> {
            queue.add(task);
            soon(next);
        };
    }

    private void soon(Runnable task) {
        world.time().after(delay(), () -> process.reach(task));
    }

    private long delay() {
        return host.machine().processingDelays().run().draw(delays);
    }

    @Override
    public Scheduler scheduler() {
        return this;
    }

    @Override
    public long nanoTime() {
        return process.now();
    }

    @Override
    public void execute(Runnable task) {
        timers.execute(task);
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        var pending = new AtomicReference<>(task);
        runAt(nanoTime() + Math.max(0, delayNanos), () -> pending.get().run());
        return () -> pending.set(() -> {});
    }

    /// The clock may have slowed down when the timer fires.
    private void runAt(long nanos, Runnable task) {
        Runnable check =
                () -> {
                    if (nanoTime() < nanos) {
                        runAt(nanos, task);
                    } else {
                        task.run();
                    }
                };
        host.machine().atClockReading(nanos, delay(), () -> process.reach(check));
    }

    @Override
    public InstantSource wallClock() {
        return host::timeOfDay;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return process.lane(name, task);
    }

    @Override
    public Executor background() {
        return task -> soon(() -> world.coroutines().start(task));
    }

    @Override
    public Executor pool(String name, int threads) {
        return new Pool(threads);
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
        return world.coroutines().await(future, this::soon);
    }

    @Override
    public Ledger memory() {
        return memory;
    }

    @Override
    public Cpus cpus() {
        return CPUS;
    }

    /// A blocked task keeps its thread, so a deadlock of the pool shows in the simulation too.
    private final class Pool implements Executor {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private int idleThreads;

        Pool(int threads) {
            this.idleThreads = threads;
        }

        @Override
        public void execute(Runnable task) {
            waiting.add(task);
            dispatch();
        }

        private void dispatch() {
            if (idleThreads > 0 && !waiting.isEmpty()) {
                idleThreads--;
                var task = waiting.remove();
                background()
                        .execute(() -> {
                            task.run();
                            idleThreads++;
                            dispatch();
                        });
            }
        }
    }

    private record TwoIdleCpus() implements Cpus {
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
    }
}
