package io.balsa.server.service.runtime;

import io.balsa.raft.testkit.world.SimulatedTime;

import java.time.Duration;

/// A scheduler whose time passes only when a test says so.
public final class ManualScheduler implements Scheduler {
    private final SimulatedTime time = new SimulatedTime();

    @Override
    public long nanoTime() {
        return time.now();
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        time.after(delayNanos, task);
    }

    /// Runs the tasks that are due within `duration`.
    public void advance(Duration duration) {
        time.runUntil(time.now() + duration.toNanos());
    }
}
