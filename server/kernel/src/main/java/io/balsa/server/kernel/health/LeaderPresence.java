package io.balsa.server.kernel.health;

import io.balsa.raft.RaftState;
import io.balsa.server.kernel.runtime.Scheduler;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Decides whether this member has a leader, for clients that would rather use another member than
/// wait at one that is cut off. Thread-safe.
public final class LeaderPresence {
    /// For how many election timeouts streams survive without a leader, as in etcd.
    private static final int ELECTIONS_WITHOUT_A_LEADER = 3;

    private static final int CHECKS = 4;

    private final Supplier<RaftState> state;
    private final long electionNanos;
    private final Scheduler scheduler;

    private volatile boolean isStopping;

    /// @param electionNanos the shortest election timeout
    public LeaderPresence(Supplier<RaftState> state, long electionNanos, Scheduler scheduler) {
        this.state = state;
        this.electionNanos = electionNanos;
        this.scheduler = scheduler;
    }

    /// Whether this member has heard from a leader within an election timeout. As in etcd, that
    /// stays true during a failover, so that clients wait for the next leader instead of giving up.
    public boolean hasLeader() {
        return state.get().leaderContactAgeNanos() <= electionNanos;
    }

    /// Whether this member has not heard from any leader since it started.
    public boolean isStarting() {
        return state.get().leaderContactAgeNanos() == Long.MAX_VALUE;
    }

    /// Whether this member is shutting down. It may have given up leadership a moment ago.
    public boolean isStopping() {
        return isStopping;
    }

    public void markStopping() {
        isStopping = true;
    }

    /// Runs a short task periodically while there has been no leader for longer than an election
    /// takes.
    public void whileLost(Runnable task) {
        var graceNanos = ELECTIONS_WITHOUT_A_LEADER * electionNanos;
        var failedChecks = new AtomicInteger();
        scheduler.repeat(
                () -> {
                    if (hasLeader()) {
                        failedChecks.set(0);
                    } else if (failedChecks.incrementAndGet() >= CHECKS) {
                        task.run();
                    }
                },
                Math.max(1, graceNanos / CHECKS));
    }
}
