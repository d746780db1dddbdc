package io.balsa.client.simulation;

import io.balsa.client.ClientRuntime;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;

import java.lang.System.Logger.Level;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A process with a client, on a machine of its own. It can be paused, suspended or killed, and its
/// clock can jump.
final class ClientProcess implements ClientRuntime {
    /// The clock of a suspended machine almost stops.
    private static final double SUSPENDED = 0.001;

    private final SimulatedTime time;
    private final SplittableRandom random;
    private final SimulatedMachine machine;
    private final SimulatedRuntime process;
    private boolean hasTrueClock = true;
    private long jumpedNanos;

    ClientProcess(
            SimulatedTime time,
            SplittableRandom random,
            DriftingClock clock,
            ProcessingDelays delays) {
        this.time = time;
        this.random = random;
        this.machine = new SimulatedMachine(time, random.split(), clock, delays);
        this.process = machine.boot();
    }

    @Override
    public long nanoTime() {
        return process.now() + jumpedNanos;
    }

    @Override
    public void start(Runnable task) {
        startAfter(0, task);
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        startAt(process.now() + Math.max(0, nanos), task);
    }

    /// Clock rates change, so it checks again when the timer fires.
    private void startAt(long shown, Runnable task) {
        var delay = machine.processingDelays().run().draw(random);
        time.at(
                machine.clock().worldTimeOf(shown) + delay,
                () ->
                        process.reach(() -> {
                            if (process.now() < shown) {
                                startAt(shown, task);
                            } else {
                                task.run();
                            }
                        }));
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void log(Level level, String line) {}

    /// Delivers something from outside: now, after a pause, or never.
    void reach(Runnable arrival) {
        process.reach(arrival);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// Whether its clock has never stopped. Otherwise it cannot know when it has lost a lease.
    boolean hasTrueClock() {
        return hasTrueClock;
    }

    /// The process stalls, but its clock keeps running: a long GC pause.
    void pause() {
        process.pause();
    }

    /// The whole machine is suspended, including its clock.
    void suspend() {
        hasTrueClock = false;
        slowDown(SUSPENDED);
        process.pause();
    }

    /// Its clock jumps ahead, as when a virtual machine is moved. Timers do not notice it.
    void jump(long nanos) {
        jumpedNanos += nanos;
    }

    void slowDown(double rate) {
        machine.setClockRate(rate);
    }

    void resume() {
        if (!hasTrueClock) {
            machine.setClockRate(1);
        }
        process.resume();
    }

    void kill() {
        process.crash();
    }
}
