package io.balsa.server.service.store;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.runtime.Scheduler;

/// On the leader, replicates the configured quota if the store's differs. A store that never had a
/// quota gets it only when its size approaches it.
public final class StoreQuota {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    /// More than clients can write in a period.
    private static final long NEAR_BYTES = 64L << 20;

    private final ReplicatedStore store;
    private final long bytes;
    private final Scheduler clock;

    // Confined to the scheduler thread.
    private boolean isBusy;
    private long comparedAt = -1;

    private StoreQuota(ReplicatedStore store, long bytes, Scheduler clock) {
        this.store = store;
        this.bytes = bytes;
        this.clock = clock;
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    ///
    /// @param bytes the quota of this member: see [KvStore#isFull]
    public static void start(ReplicatedStore store, long bytes, Scheduler clock) {
        var quota = new StoreQuota(store, bytes, clock);
        clock.repeat(quota::poll, PERIOD_NANOS);
    }

    private void poll() {
        var state = store.state();
        var applied = state.appliedIndex();
        if (isBusy || applied == comparedAt || !state.member().equals(state.leader())) {
            return;
        }
        isBusy = true;
        var _ =
                store.queryAsCluster(this::needsQuota, Consistency.LOCAL)
                        .thenCompose(needsQuota ->
                                needsQuota
                                        ? store.executeInTerm(new SetQuota(bytes), state.term())
                                        : completedFuture(null))
                        .whenCompleteAsync((_, failure) -> onEnd(applied, failure == null), clock);
    }

    private boolean needsQuota(KvStore store) {
        return store.quota() != bytes
                && (store.quota() != 0 || store.sizeBytes() + NEAR_BYTES >= bytes);
    }

    private void onEnd(long applied, boolean isDone) {
        isBusy = false;
        if (isDone) {
            comparedAt = applied;
        }
    }
}
