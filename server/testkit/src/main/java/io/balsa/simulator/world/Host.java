package io.balsa.simulator.world;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.raft.testkit.world.SimulatedMachine;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;

/// A simulated machine with its clocks and its disk, which outlive its processes.
public final class Host {
    /// The time of day at which every simulation begins.
    private static final Instant EPOCH = Instant.parse("2030-01-01T00:00:00Z");

    private static final long CLOCK_OFFSET_MAX = SECONDS.toNanos(1_000);

    private final World world;
    private final SplittableRandom random;
    private final SimulatedMachine machine;

    private long wallClockOffsetNanos;

    private boolean hasAccurateTimeOfDay = true;

    /// @param drift the largest deviation of its clock's rate, as a fraction
    public Host(World world, SplittableRandom random, double drift, ProcessingDelays delays) {
        this.world = world;
        this.random = random;
        var clockRate = 1 + drift * (2 * random.nextDouble() - 1);
        var clock = new DriftingClock(random.nextLong(CLOCK_OFFSET_MAX), clockRate);
        this.machine = new SimulatedMachine(world.time(), random.split(), clock, delays);
    }

    /// Starts a process. The previous one must have ended.
    public SimulatedProcess boot() {
        return new SimulatedProcess(world, this, machine.boot(), random.split());
    }

    /// Its disk and its processing delays.
    public SimulatedMachine machine() {
        return machine;
    }

    /// Whether its monotonic clock has never been skewed.
    public boolean hasAccurateClock() {
        return machine.hasAccurateClock();
    }

    /// Sets the time of day ahead of the true one, or behind it if negative.
    public void offsetWallClock(long nanos) {
        hasAccurateTimeOfDay &= nanos == 0;
        wallClockOffsetNanos = nanos;
    }

    /// Whether its time of day has always been the true one.
    public boolean hasAccurateTimeOfDay() {
        return hasAccurateTimeOfDay;
    }

    /// The world's time at a true time of day.
    public static long worldTimeOf(Instant timeOfDay) {
        return Duration.between(EPOCH, timeOfDay).toNanos();
    }

    public Instant timeOfDay() {
        return EPOCH.plusNanos(world.now() + wallClockOffsetNanos);
    }
}
