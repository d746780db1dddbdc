package io.balsa.server.service.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.concurrent.ScheduledExecutorService;

/// On the leader: puts into the log what is due of the leases, so that those whose time is over are
/// revoked.
final class LeaseExpiryTask {
    private static final long PERIOD_MILLIS = 50;

    /// Leases in one entry of the log, so that other commands need not wait for long.
    private static final int BATCH_MAX = 500;

    /// Entries that may be on their way.
    private static final int ENTRIES_MAX = 8;

    private final ReplicatedStore store;
    private final LeaseClock leases;
    private final ScheduledExecutorService tasks;

    /// Only used by tasks.
    private int entries;

    private LeaseExpiryTask(
            ReplicatedStore store, LeaseClock leases, ScheduledExecutorService tasks) {
        this.store = store;
        this.leases = leases;
        this.tasks = tasks;
    }

    /// Goes on until `tasks` stop.
    static void start(ReplicatedStore store, LeaseClock leases, ScheduledExecutorService tasks) {
        var expiry = new LeaseExpiryTask(store, leases, tasks);
        var _ =
                tasks.scheduleWithFixedDelay(
                        expiry::look, PERIOD_MILLIS, PERIOD_MILLIS, MILLISECONDS);
    }

    private void look() {
        var state = store.state();
        while (entries < ENTRIES_MAX && state.member().equals(state.leader())) {
            var due = leases.due(state.term(), BATCH_MAX);
            if (due.isEmpty()) {
                return;
            }
            entries++;
            // If this fails, the same leases are due again later.
            var _ =
                    store.executeInTerm(new CheckpointLeases(due), state.term())
                            .whenCompleteAsync((_, _) -> onRecorded(), tasks);
        }
    }

    private void onRecorded() {
        entries--;
        look();
    }
}
