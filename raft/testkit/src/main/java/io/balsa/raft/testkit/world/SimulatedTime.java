package io.balsa.raft.testkit.world;

import java.util.PriorityQueue;

/// The time of a simulation, and all future actions. Only waiting takes time: the clock jumps from
/// one action to the next. Actions at the same time happen in the order in which they were
/// scheduled.
public final class SimulatedTime {
    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private long now;
    private long scheduled;

    private record Due(long nanos, long order, Runnable action) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            var byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /// Nanoseconds since the simulation began.
    public long now() {
        return now;
    }

    /// The number of scheduled actions so far, which measures the work of a run.
    public long scheduled() {
        return scheduled;
    }

    /// Schedules `action` at `nanos`, or now if that has passed.
    public void at(long nanos, Runnable action) {
        queue.add(new Due(Math.max(nanos, now), scheduled++, action));
    }

    /// Schedules `action` after `nanos`.
    public void after(long nanos, Runnable action) {
        at(now + nanos, action);
    }

    /// Runs the next action if it is due by `nanos`, and returns whether there was one.
    public boolean runNext(long nanos) {
        var due = queue.peek();
        if (due == null || due.nanos > nanos) {
            return false;
        }
        queue.poll();
        now = due.nanos;
        due.action.run();
        return true;
    }

    /// Runs all actions that are due up to `nanos`, and sets the clock to that time.
    public void runUntil(long nanos) {
        while (runNext(nanos)) {
            // The action has run.
        }
        now = Math.max(now, nanos);
    }
}
