package io.balsa.raft.testkit.world;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// A process on a [SimulatedMachine], from its start to its end. It can be paused and can crash.
public final class SimulatedRuntime implements LaneRuntime {
    private final SimulatedMachine machine;
    private final SimulatedTime time;
    private final RandomGenerator random;
    private final List<SimulatedLane> lanes = new ArrayList<>();
    private final Queue<Runnable> heldBack = new ArrayDeque<>();
    private final Queue<Runnable> waitingForDisk = new ArrayDeque<>();
    private boolean alive = true;
    private boolean paused;

    SimulatedRuntime(SimulatedMachine machine, SimulatedTime time, RandomGenerator random) {
        this.machine = machine;
        this.time = time;
        this.random = random;
    }

    @Override
    public long now() {
        return machine.clock().readingAt(time.now());
    }

    @Override
    public Lane lane(String name, Runnable task) {
        var lane = new SimulatedLane(this, name, task);
        lanes.add(lane);
        return lane;
    }

    @Override
    public void callBack(Runnable callback) {
        callback.run();
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    /// Delivers something from outside to the process: now, after a pause, or never.
    public void reach(Runnable arrival) {
        if (!alive) {
            return;
        }
        if (paused) {
            heldBack.add(arrival);
        } else {
            arrival.run();
        }
    }

    /// Pauses the process, like SIGSTOP. Its clock continues.
    public void pause() {
        paused = true;
    }

    /// Keeps the lanes with this name from running for `nanos`, as if their threads were stuck.
    public void stall(String name, long nanos) {
        for (var lane : lanes) {
            if (lane.name().equals(name)) {
                lane.stall();
                time.after(nanos, () -> reach(lane::resume));
            }
        }
    }

    /// Lets the lanes with this name run despite a hanging disk, until they write again.
    public void forgetWrites(String name) {
        lanes.stream()
                .filter(lane -> lane.name().equals(name))
                .forEach(SimulatedLane::forgetWrites);
    }

    /// Continues the process, like SIGCONT.
    public void resume() {
        paused = false;
        while (alive && !paused && !heldBack.isEmpty()) {
            heldBack.remove().run();
        }
    }

    /// Ends the process at once, like a power failure, or like `kill -9` if the disk [keeps its
    /// page cache][SimulatedDisk#keepPageCache]. Any part of a write in progress may be on disk.
    public void crash() {
        if (!alive) {
            return;
        }
        alive = false;
        heldBack.clear();
        for (var lane : lanes) {
            if (machine.disk().hasPower() && lane.isWriteInProgress() && random.nextInt(4) > 0) {
                machine.disk().losePowerAfter(random.nextInt(3));
                runUntilPowerFails(lane);
            }
        }
        machine.disk().cutPower();
    }

    /// Whatever the task does after the power failure has no effect.
    private static void runUntilPowerFails(SimulatedLane lane) {
        try {
            lane.run();
        } catch (RuntimeException e) {
            return;
        }
    }

    /// Postpones a run that would write while the disk hangs.
    boolean waitsForDisk(Runnable run) {
        if (machine.isDiskHanging()) {
            waitingForDisk.add(run);
        }
        return machine.isDiskHanging();
    }

    void onDiskResumed() {
        while (!waitingForDisk.isEmpty()) {
            soon(true, waitingForDisk.remove());
        }
    }

    SimulatedDisk disk() {
        return machine.disk();
    }

    void soon(boolean withDisk, Runnable run) {
        var delay = withDisk ? machine.diskDelay() : machine.processingDelays().run();
        time.after(delay.draw(random), () -> reach(run));
    }

    /// [Long#MAX_VALUE] means never.
    void atClockReading(long readingNanos, Runnable run) {
        if (readingNanos == Long.MAX_VALUE) {
            return;
        }
        var delayNanos = machine.processingDelays().run().draw(random);
        machine.atClockReading(readingNanos, delayNanos, () -> reach(run));
    }
}
