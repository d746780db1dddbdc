package io.balsa.server.kernel.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.raft.RaftState.ApplyState;
import io.balsa.raft.model.DiskState;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

import java.time.Duration;
import java.util.List;

/// Tells the [LeaseClock] when renewals were last possible. On the leader, also proposes the lease
/// checkpoints that are due, which revokes expired leases.
final class LeaseExpiryTask {
    static final long PERIOD_NANOS = MILLISECONDS.toNanos(50);

    /// The maximum number of leases per log entry, so that other commands are not delayed for long.
    private static final int BATCH_MAX = 500;

    /// The maximum number of entries in flight.
    private static final int ENTRIES_MAX = 8;

    private final ReplicatedStore store;
    private final LeaseClock leases;
    private final Scheduler tasks;

    /// Confined to the scheduler thread.
    private int entries;

    private LeaseExpiryTask(ReplicatedStore store, LeaseClock leases, Scheduler tasks) {
        this.store = store;
        this.leases = leases;
        this.tasks = tasks;
    }

    /// Runs until `tasks` shuts down.
    static void start(ReplicatedStore store, LeaseClock leases, Scheduler tasks) {
        var expiry = new LeaseExpiryTask(store, leases, tasks);
        tasks.repeat(expiry::poll, PERIOD_NANOS);
    }

    private void poll() {
        var state = store.state();
        if (state.leader() != null
                && state.disk() == DiskState.WRITABLE
                && state.apply() != ApplyState.STALLED) {
            leases.onContact(state.term(), Duration.ofNanos(state.leaderContactAgeNanos()));
        }
        while (entries < ENTRIES_MAX
                && state.member().equals(state.leader())
                && !store.isFrozen()) {
            var due = leases.due(state.term(), BATCH_MAX);
            if (due.isEmpty()) {
                return;
            }
            entries++;

            var _ =
                    store.executeInTerm(new CheckpointLeases(due), state.term())
                            .whenCompleteAsync(
                                    (result, failure) ->
                                            onEnd(
                                                    due,
                                                    failure == null
                                                            && !(result.result()
                                                                    instanceof Rejected)),
                                    tasks);
        }
    }

    /// A failed proposal is retried by the next periodic poll.
    private void onEnd(List<Remaining> due, boolean isRecorded) {
        entries--;
        if (isRecorded) {
            poll();
        } else {
            leases.onFailed(due);
        }
    }
}
