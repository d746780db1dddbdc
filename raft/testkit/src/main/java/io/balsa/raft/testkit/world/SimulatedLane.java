package io.balsa.raft.testkit.world;

import io.balsa.base.Lane;

/// A lane of a [SimulatedRuntime]. Each run happens at a single instant, the one at which a real
/// run would end.
final class SimulatedLane implements Lane {
    private final SimulatedRuntime runtime;
    private final String name;
    private final Runnable task;
    private boolean woken;
    private boolean running;
    private boolean closed;
    private boolean writes;
    private long timers;
    private int stalls;

    SimulatedLane(SimulatedRuntime runtime, String name, Runnable task) {
        this.name = name;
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

    void forgetWrites() {
        writes = false;
    }

    String name() {
        return name;
    }

    void stall() {
        stalls++;
    }

    /// Makes up for the runs that were skipped during the stall.
    void resume() {
        stalls--;
        scheduleRun();
    }

    void run() {
        if (closed || running || stalls > 0 || (writes && runtime.waitsForDisk(this::run))) {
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
