package io.balsa.server.service.store;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.node.Consistency;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/// On the leader: raises the group's version to what a large store needs, once all members
/// understand it: snapshots as deltas, and ends of leases in steps of limited size. A group with a
/// small store can go back to an older version of Balsa.
public final class LargeStoreVersion {
    private static final long PERIOD_SECONDS = 5;
    private static final long STORE_BYTES_MIN = 16 << 20;

    private final ReplicatedStore store;
    private final GroupVersion version;
    private final ScheduledExecutorService clock;

    // Only used by tasks of the clock.
    private boolean isBusy;

    private LargeStoreVersion(GroupVersion version, ScheduledExecutorService clock) {
        this.store = version.store();
        this.version = version;
        this.clock = clock;
    }

    /// Starts the checks, which end when the clock stops.
    public static void start(GroupVersion version, ScheduledExecutorService clock) {
        var raise = new LargeStoreVersion(version, clock);
        var _ = clock.scheduleWithFixedDelay(raise::look, PERIOD_SECONDS, PERIOD_SECONDS, SECONDS);
    }

    private void look() {
        var state = store.state();
        if (isBusy || !state.member().equals(state.leader())) {
            return;
        }
        isBusy = true;
        var _ =
                store.ask(LargeStoreVersion::isWanted, Consistency.LOCAL)
                        .thenCompose(isWanted ->
                                isWanted
                                        ? version.reach(KvStore.ENDED_BYTES_VERSION)
                                        : CompletableFuture.completedFuture(null))
                        .whenCompleteAsync((_, _) -> isBusy = false, clock);
    }

    private static boolean isWanted(KvStore store) {
        return store.version() < KvStore.ENDED_BYTES_VERSION
                && store.sizeBytes() + store.historyBytes() >= STORE_BYTES_MIN;
    }
}
