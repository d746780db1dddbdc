package io.balsa.raft.testkit.world;

import org.jspecify.annotations.Nullable;

import java.util.SplittableRandom;

/// A simulated machine: its disk and its clock survive the end of a process.
public final class SimulatedMachine {
    private final SimulatedTime time;
    private final SplittableRandom random;
    private DriftingClock clock;
    private final SimulatedDisk disk;
    private ProcessingDelays processingDelays;
    private @Nullable SimulatedRuntime process;
    private boolean isDiskHanging;

    public SimulatedMachine(
            SimulatedTime time,
            SplittableRandom random,
            DriftingClock clock,
            ProcessingDelays processingDelays) {
        this.time = time;
        this.random = random;
        this.clock = clock;
        this.disk = new SimulatedDisk(random.split());
        this.processingDelays = processingDelays;
    }

    /// Starts a process. The previous one must have ended.
    public SimulatedRuntime boot() {
        disk.powerOn();
        process = new SimulatedRuntime(this, time, random.split());
        return process;
    }

    /// From now on, writes to disk do not return, until [#unhangDisk()].
    public void hangDisk() {
        isDiskHanging = true;
    }

    /// The disk works again, and waiting writes continue.
    public void unhangDisk() {
        isDiskHanging = false;
        if (process != null) {
            process.onDiskResumed();
        }
    }

    boolean isDiskHanging() {
        return isDiskHanging;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    public DriftingClock clock() {
        return clock;
    }

    /// Changes the speed of the clock.
    public void setClockRate(double rate) {
        clock = clock.withRate(rate, time.now());
    }

    public ProcessingDelays processingDelays() {
        return processingDelays;
    }

    public void setProcessingDelays(ProcessingDelays processingDelays) {
        this.processingDelays = processingDelays;
    }
}
