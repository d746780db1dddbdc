package io.balsa.raft.testkit.world;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;

/// A simulated machine: its disk and its clock survive the end of a process.
public final class SimulatedMachine {
    private final SimulatedTime time;
    private final SplittableRandom random;
    private final double normalClockRate;
    private DriftingClock clock;
    private boolean hasAccurateClock = true;
    private final Set<Timer> pendingTimers = new LinkedHashSet<>();
    private final SimulatedDisk disk;
    private ProcessingDelays processingDelays;
    private int diskSlowdown = 1;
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
        this.normalClockRate = clock.rate();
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

    /// Lets the clock run at another rate than its normal one.
    public void skewClock(double rate) {
        hasAccurateClock = false;
        setClockRate(rate);
    }

    public void restoreClock() {
        setClockRate(normalClockRate);
    }

    private void setClockRate(double rate) {
        clock = clock.withRate(rate, time.now());
        pendingTimers.forEach(Timer::schedule);
    }

    /// Runs `action` once, `delayNanos` of simulated time after its clock shows `readingNanos`. If
    /// the clock slows down in the meantime, the action runs too early.
    public void atClockReading(long readingNanos, long delayNanos, Runnable action) {
        var timer = new Timer(readingNanos, delayNanos, action);
        pendingTimers.add(timer);
        timer.schedule();
    }

    /// Is scheduled again for each rate of the clock, and fires at the earliest of those times.
    private final class Timer {
        private final long readingNanos;
        private final long delayNanos;
        private final Runnable action;

        Timer(long readingNanos, long delayNanos, Runnable action) {
            this.readingNanos = readingNanos;
            this.delayNanos = delayNanos;
            this.action = action;
        }

        void schedule() {
            time.at(clock.worldTimeOf(readingNanos) + delayNanos, this::fire);
        }

        private void fire() {
            if (pendingTimers.remove(this)) {
                action.run();
            }
        }
    }

    /// Whether its clock has never been skewed.
    public boolean hasAccurateClock() {
        return hasAccurateClock;
    }

    /// From now on, work with the disk takes `factor` times as long as normal.
    public void slowDiskBy(int factor) {
        diskSlowdown = factor;
    }

    Delay diskDelay() {
        return processingDelays.diskRun().times(diskSlowdown);
    }

    public ProcessingDelays processingDelays() {
        return processingDelays;
    }

    public void setProcessingDelays(ProcessingDelays processingDelays) {
        this.processingDelays = processingDelays;
    }
}
