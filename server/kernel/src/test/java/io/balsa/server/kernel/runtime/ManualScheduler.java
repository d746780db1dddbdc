package io.balsa.server.kernel.runtime;

import io.balsa.raft.testkit.world.SimulatedTime;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// A scheduler whose time passes only when a test says so.
public final class ManualScheduler implements Scheduler {
    private final SimulatedTime time = new SimulatedTime();
    private final Set<Object> pending = new HashSet<>();

    @Override
    public long nanoTime() {
        return time.now();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        var timer = new Object();
        pending.add(timer);
        time.after(
                delayNanos,
                () -> {
                    if (pending.remove(timer)) {
                        task.run();
                    }
                });
        return () -> pending.remove(timer);
    }

    /// The number of tasks that have neither run nor been cancelled.
    public int pendingTimers() {
        return pending.size();
    }

    /// Runs the tasks that are due within `duration`.
    public void advance(Duration duration) {
        time.runUntil(time.now() + duration.toNanos());
    }
}
