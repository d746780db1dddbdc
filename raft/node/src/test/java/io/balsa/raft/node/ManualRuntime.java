package io.balsa.raft.node;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A [NodeRuntime] whose clock stands still until a test moves it, and whose lanes all run on the
/// test's thread.
public final class ManualRuntime implements NodeRuntime {
    private final List<ManualLane> lanes = new ArrayList<>();
    private long now = 1_000_000_000;
    private String held = "";

    @Override
    public long now() {
        return now;
    }

    @Override
    public Lane lane(String name, Runnable task) {
        var lane = new ManualLane(name, task);
        lanes.add(lane);
        return lane;
    }

    @Override
    public void callBack(Runnable completion) {
        completion.run();
    }

    /// A world on this runtime, with nobody else in it.
    public RaftSetup.Environment environment(LogStore store) {
        var transport = new InProcessTransport().of(MemberId.of(1));
        return new RaftSetup.Environment(
                this, store, transport, new SplittableRandom(1), Observer.NONE);
    }

    public int lanes() {
        return lanes.size();
    }

    /// Lets the lanes of this name stand still, as behind a slow disk or a slow machine.
    public void hold(String lane) {
        held = lane;
    }

    public void release() {
        held = "";
    }

    /// Runs what is due until nothing is.
    public void run() {
        while (List.copyOf(lanes).stream()
                .anyMatch(lane -> !lane.name.equals(held) && lane.runIfDue(now))) {
            check(lanes.size() < 100, "a test has few lanes");
        }
    }

    private static void check(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalStateException(rule);
        }
    }

    /// Lets `nanos` pass, and everything happen that is due in between.
    public void pass(long nanos) {
        var end = now + nanos;
        run();
        while (true) {
            var next =
                    lanes.stream()
                            .filter(lane -> !lane.name.equals(held))
                            .mapToLong(lane -> lane.wakeAt)
                            .min()
                            .orElse(Long.MAX_VALUE);
            if (next > end) {
                break;
            }
            now = Math.max(now, next);
            run();
        }
        now = end;
        run();
    }

    private static final class ManualLane implements Lane {
        private final String name;
        private final Runnable task;
        private boolean isDue;
        private boolean isClosed;
        private long wakeAt = Long.MAX_VALUE;

        private ManualLane(String name, Runnable task) {
            this.name = name;
            this.task = task;
        }

        private boolean runIfDue(long now) {
            if (isClosed || (!isDue && now < wakeAt)) {
                return false;
            }
            isDue = false;
            wakeAt = Long.MAX_VALUE;
            task.run();
            return true;
        }

        @Override
        public void wake() {
            isDue = true;
        }

        @Override
        public void wakeAt(long nanos) {
            wakeAt = isClosed ? Long.MAX_VALUE : nanos;
        }

        @Override
        public void close() {
            isClosed = true;
            wakeAt = Long.MAX_VALUE;
        }
    }
}
