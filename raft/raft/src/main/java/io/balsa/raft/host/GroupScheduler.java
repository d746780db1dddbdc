package io.balsa.raft.host;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;

import org.jspecify.annotations.Nullable;

import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Runs the non-blocking lanes of all groups, and their timers, on one lane of the host.
///
/// **Slices.** It gives up its thread after 10 ms, so that sockets are served and pings are on time
/// however many groups have work. Messages then wait in their groups' inboxes, where they form
/// batches.
///
/// **Order.** Work in progress goes first. A *dormant* group, one that is quiescent or waits for an
/// election, gets only a small share of the runs while others are waiting, unless it is
/// [expedited][GroupLane#expedite]. If a request came for each of 10,000 groups and all began at
/// once, every step of every request would wait for 10,000 others. Within each class the order is
/// first come, first served, and an iteration of a group is bounded, so no group starves.
///
/// **Load.** The more runs a slice has, the longer a round of replication waits in queues, and the
/// longer groups [linger][#lingerNanos] to put more into each.
///
/// Any thread may wake a lane. Everything else happens on the host's lane.
final class GroupScheduler {
    /// Each slice ends with a write to every connection, so shorter ones make smaller batches.
    private static final long SLICE_NANOS = 10_000_000;

    /// Ends a slice where the clock stands still, as in the simulator.
    private static final int RUNS_PER_SLICE_MAX = 1_024;

    /// A dormant group gets one in this many runs.
    private static final int DORMANT_SHARE = 16;

    /// A few groups never need more runs in a slice than this. Each further one adds to the linger.
    private static final int CALM_RUNS_MAX = 4;

    private static final long LINGER_NANOS_PER_RUN = 1_000_000;

    /// The linger is a moving average over about this many slices.
    private static final int LINGER_SLICES = 8;

    private static final long NEVER = Long.MAX_VALUE;

    private final LaneRuntime runtime;
    private final Lane lane;
    private final Queue<GroupLane> active = new ConcurrentLinkedQueue<>();
    private final Queue<GroupLane> dormant = new ConcurrentLinkedQueue<>();

    /// Lanes that were closed, and may still have a timer.
    private final Queue<GroupLane> closed = new ConcurrentLinkedQueue<>();

    private final TreeSet<GroupLane> timers = new TreeSet<>(GroupScheduler::compareTimers);
    private long lastTimer;
    private long runs;
    private double averageRuns;
    private long lastSliceAt;

    GroupScheduler(LaneRuntime runtime) {
        this.runtime = runtime;
        lane = runtime.nonBlockingLane("groups", this::runSlice);
    }

    private static int compareTimers(GroupLane one, GroupLane other) {
        var byTime = Long.compare(one.timerAt, other.timerAt);
        return byTime != 0 ? byTime : Long.compare(one.timerNumber, other.timerNumber);
    }

    /// @param task must not throw
    /// @param isDormant called on any thread when the lane is woken
    GroupLane lane(Runnable task, BooleanSupplier isDormant) {
        return new GroupLane(task, isDormant);
    }

    private void runSlice() {
        var begun = runtime.now();
        for (var gone = closed.poll(); gone != null; gone = closed.poll()) {
            timers.remove(gone);
        }
        while (!timers.isEmpty() && timers.first().timerAt <= begun) {
            timers.removeFirst().onTimer(begun);
        }
        if (begun - lastSliceAt > LINGER_SLICES * SLICE_NANOS) {
            averageRuns = 0; // The load has ended.
        }
        lastSliceAt = begun;
        var count = 0;
        for (; count < RUNS_PER_SLICE_MAX && runtime.now() - begun < SLICE_NANOS; count++) {
            var next = takeNext();
            if (next == null) {
                break;
            }
            next.run();
        }
        averageRuns += (count - averageRuns) / LINGER_SLICES;
        if (!active.isEmpty() || !dormant.isEmpty()) {
            lane.wake();
        }
        lane.wakeAt(timers.isEmpty() ? NEVER : timers.first().timerAt);
    }

    /// How long a group's work may wait for more, so that both share a round of messages. Zero
    /// unless the host is so busy that a round spends about as long in its queues.
    long lingerNanos() {
        return Math.max(0, (long) averageRuns - CALM_RUNS_MAX) * LINGER_NANOS_PER_RUN;
    }

    private @Nullable GroupLane takeNext() {
        var prefersDormant = ++runs % DORMANT_SHARE == 0;
        var next = (prefersDormant ? dormant : active).poll();
        return next != null ? next : (prefersDormant ? active : dormant).poll();
    }

    void close() {
        lane.close();
    }

    /// One lane of a group. It may be in both queues; an entry that finds nothing due is skipped.
    final class GroupLane implements Lane {
        private final Runnable task;
        private final BooleanSupplier isDormant;
        private final AtomicBoolean isQueuedDormant = new AtomicBoolean();
        private final AtomicBoolean isQueuedActive = new AtomicBoolean();
        private final ReentrantLock running = new ReentrantLock();
        private volatile boolean isClosed;

        /// The time that the task has asked for. It usually moves forward, so the timer may be
        /// earlier, which costs less than replacing it after every run.
        private long wakeAt = NEVER;

        private long timerAt = NEVER;
        private long timerNumber;

        private GroupLane(Runnable task, BooleanSupplier isDormant) {
            this.task = task;
            this.isDormant = isDormant;
        }

        @Override
        public void wake() {
            if (!isDormant.getAsBoolean()) {
                expedite();
            } else if (!isQueuedDormant.get() && isQueuedDormant.compareAndSet(false, true)) {
                dormant.add(this);
                lane.wake();
            }
        }

        /// Wakes the lane as one of an active group.
        void expedite() {
            if (!isQueuedActive.get() && isQueuedActive.compareAndSet(false, true)) {
                active.add(this);
                lane.wake();
            }
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = nanos;
        }

        private void run() {
            var wasActive = isQueuedActive.getAndSet(false);
            if (!isQueuedDormant.getAndSet(false) && !wasActive) {
                return;
            }
            running.lock();
            try {
                wakeAt = NEVER;
                if (!isClosed) {
                    task.run();
                    setTimer();
                }
            } finally {
                running.unlock();
            }
        }

        private void setTimer() {
            if (wakeAt < timerAt && !isClosed) {
                timers.remove(this);
                timerAt = wakeAt;
                timerNumber = ++lastTimer;
                timers.add(this);
            }
        }

        private void onTimer(long now) {
            timerAt = NEVER;
            if (wakeAt <= now) {
                wake();
            } else {
                setTimer();
            }
        }

        @Override
        public void close() {
            isClosed = true;
            running.lock();
            try {
                closed.add(this);
            } finally {
                running.unlock();
            }
            lane.wake(); // Its timer would keep the replica in memory.
        }
    }
}
