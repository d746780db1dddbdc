package io.balsa.raft.node;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.LogStore;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A [LaneRuntime] with a manual clock, whose lanes all run on the test's thread.
public final class ManualRuntime implements LaneRuntime {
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
        lanes.removeIf(each -> each.isClosed);
        lanes.add(lane);
        return lane;
    }

    @Override
    public void callBack(Runnable completion) {
        completion.run();
    }

    /// An environment on this runtime, without other members.
    public RaftSetup.Environment environment(LogStore store) {
        var transport = new InProcessTransport().of(MemberId.of(1));
        return new RaftSetup.Environment(
                this,
                store,
                DiskSnapshots.inMemory(),
                transport,
                new SplittableRandom(1),
                Observer.NONE);
    }

    public int lanes() {
        return lanes.size();
    }

    /// Stalls the lanes of this name, as a slow disk or machine would.
    public void hold(String lane) {
        held = lane;
    }

    public void release() {
        held = "";
    }

    /// Runs tasks until none is due.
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

    /// Advances the clock by `nanos`, running everything that becomes due.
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

    /// Advances the clock by `nanos` in one step, without the heartbeats in between.
    public void jump(long nanos) {
        now += nanos;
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
