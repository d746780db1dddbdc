package io.balsa.raft.testkit.world;

import io.balsa.raft.node.runtime.Lane;

/// A lane of a [SimulatedRuntime]. Each run happens at a single instant, the one at which a real
/// run would end.
final class SimulatedLane implements Lane {
    private final SimulatedRuntime runtime;
    private final Runnable task;
    private boolean woken;
    private boolean running;
    private boolean closed;
    private boolean writes;
    private long timers;

    SimulatedLane(SimulatedRuntime runtime, Runnable task) {
        this.runtime = runtime;
        this.task = task;
    }

    @Override
    public void wake() {
        if (woken || closed) {
            return;
        }
        woken = true;
        if (!running) {
            scheduleRun();
        }
    }

    @Override
    public void wakeAt(long nanos) {
        var timer = ++timers;
        runtime.atClockReading(
                nanos,
                () -> {
                    if (timer == timers) {
                        run();
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
    }

    /// Whether this lane will probably write to disk, judging by its earlier runs.
    boolean isWriteInProgress() {
        return writes && woken && !closed;
    }

    void run() {
        if (closed || running || (writes && runtime.waitsForDisk(this::run))) {
            return;
        }
        woken = false;
        running = true;
        var writesBefore = runtime.disk().writes();
        try {
            task.run();
        } finally {
            running = false;
        }
        writes |= runtime.disk().writes() > writesBefore;
        if (woken) {
            scheduleRun();
        }
    }

    private void scheduleRun() {
        runtime.soon(writes, this::run);
    }
}
