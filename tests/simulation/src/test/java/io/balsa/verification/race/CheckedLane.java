package io.balsa.verification.race;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import java.util.concurrent.atomic.AtomicBoolean;

/// One lane, which runs on the thread that a scenario chooses. A thread of its own would multiply
/// the interleavings before and after the hand-over. The clock stands still, so that no timer hides
/// a lost wake-up.
public final class CheckedLane implements LaneRuntime, Lane {
    private final AtomicBoolean isDue = new AtomicBoolean();
    private Runnable task = () -> {};

    /// Runs the lane for as long as it has been woken.
    public void runDue() {
        while (isDue.getAndSet(false)) {
            task.run();
        }
    }

    @Override
    public long now() {
        return 0;
    }

    @Override
    public Lane lane(String name, Runnable task) {
        this.task = task;
        return this;
    }

    @Override
    public void callBack(Runnable completion) {
        completion.run();
    }

    @Override
    public void wake() {
        isDue.set(true);
    }

    @Override
    public void wakeAt(long nanos) {}

    @Override
    public void close() {}
}
