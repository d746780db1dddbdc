package io.balsa.client;

import io.balsa.client.call.DefaultClientRuntime;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The real threads of one client, on a clock that the test can stop and advance. With long TTLs
/// and timeouts, the test then decides what expires, whatever the speed of the machine.
public final class ManualClock implements ClientRuntime {
    private final ClientRuntime real = new DefaultClientRuntime();
    private final List<String> lines = new CopyOnWriteArrayList<>();

    // The fields below are guarded by this.
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::due));
    private long offsetNanos = -real.nanoTime();
    private boolean isStopped;

    private record Timer(long due, Runnable task) {}

    /// A client on this clock.
    public BalsaClient client(ClientOptions options) {
        return BalsaClient.of(options, this);
    }

    /// From now on, only [#advance] moves the clock.
    public synchronized void stop() {
        offsetNanos = nanoTime();
        isStopped = true;
    }

    /// Moves the clock ahead, and starts the timers that are then due.
    public synchronized void advance(Duration time) {
        offsetNanos += time.toNanos();
        startDueTimers();
    }

    /// What the client has logged above the debug level.
    public List<String> lines() {
        return lines;
    }

    @Override
    public synchronized long nanoTime() {
        return isStopped ? offsetNanos : real.nanoTime() + offsetNanos;
    }

    @Override
    public synchronized void controlAfter(long nanos, Runnable task) {
        timers.add(new Timer(nanoTime() + nanos, task));
        real.controlAfter(nanos, this::startDueTimers);
    }

    private synchronized void startDueTimers() {
        while (!timers.isEmpty() && timers.element().due() <= nanoTime()) {
            real.control(timers.remove().task());
        }
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        controlAfter(nanos, () -> start(task));
    }

    @Override
    public void control(Runnable task) {
        real.control(task);
    }

    @Override
    public void start(Runnable task) {
        real.start(task);
    }

    @Override
    public <T> CompletableFuture<T> enter(Supplier<CompletableFuture<T>> operation) {
        return real.enter(operation);
    }

    @Override
    public RandomGenerator random() {
        return real.random();
    }

    @Override
    public void log(Level level, String line, @Nullable Throwable failure) {
        if (level != Level.DEBUG) {
            lines.add(line);
        }
    }

    /// Like the real runtime, it runs the remaining timers at once.
    @Override
    public synchronized void close() {
        while (!timers.isEmpty()) {
            real.control(timers.remove().task());
        }
        real.close();
    }
}
