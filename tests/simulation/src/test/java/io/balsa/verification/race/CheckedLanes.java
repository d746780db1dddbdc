package io.balsa.verification.race;

import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.runtime.ThreadRuntime;

import java.util.ArrayList;
import java.util.List;

/// Balsa's own threads, with a clock that stands still. No timer then hides a lost wake-up.
public final class CheckedLanes implements NodeRuntime {
    private final ThreadRuntime threads = new ThreadRuntime("race");
    private final List<Lane> lanes = new ArrayList<>();

    @Override
    public long now() {
        return 0;
    }

    @Override
    public Lane lane(String name, Runnable task) {
        lanes.add(threads.lane(name, task));
        return lanes.getLast();
    }

    @Override
    public void callBack(Runnable completion) {
        completion.run();
    }

    /// Lincheck waits for the threads to end. It does not intercept the timed join of a lane.
    public void close() {
        lanes.forEach(lane -> lane.closeWithin(0));
    }
}
