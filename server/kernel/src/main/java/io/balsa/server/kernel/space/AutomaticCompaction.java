package io.balsa.server.kernel.space;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.raft.Consistency;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.space.CompactionPolicy.KeyStats;
import io.balsa.server.kernel.space.CompactionPolicy.Retention;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.time.TimeMarker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Compacts the store when its history exceeds the retention or, without one, nears the quota. It
/// also frees the memory of the index.
public final class AutomaticCompaction {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(100);

    private final ReplicatedStore store;
    private final Supplier<Retention> retention;
    private volatile LongSupplier dispensable = () -> Long.MAX_VALUE;
    private final CompactionPolicy policy;
    private final Scheduler clock;

    // Confined to the scheduler thread.
    private long measuredAt = -1;
    private KeyStats keyStats = new KeyStats(0, 0);
    private long quotaTarget;

    /// The size of the history.
    ///
    /// @param isMore whether more memory must be freed before the size is meaningful
    /// @param quotaTarget the revision to compact at to stay below the quota; 0 for none
    private record Measured(KeyStats keyStats, boolean isMore, long quotaTarget) {
        /// Frees and measures in one step, so that no compaction can intervene.
        static Measured of(KvStore store) {
            var isMore = store.freeSome();
            return new Measured(
                    new KeyStats(store.revision(), store.compactedRevision()),
                    isMore,
                    store.isMigrating() ? 0 : HistoryExcess.target(store));
        }
    }

    private AutomaticCompaction(
            ReplicatedStore store,
            TimeMarker time,
            Supplier<Retention> retention,
            long revisionPeriodNanos,
            Scheduler clock) {
        this.store = store;
        this.retention = retention;
        this.policy =
                new CompactionPolicy(
                        revisionPeriodNanos,
                        nanos -> time.lastOlderThan(Duration.ofNanos(nanos)),
                        clock.nanoTime());
        this.clock = clock;
    }

    /// Starts the periodic check, which runs until the scheduler shuts down.
    ///
    /// @param revisionPeriodNanos how often the retention by revisions is enforced
    public static AutomaticCompaction start(
            ReplicatedStore store,
            TimeMarker time,
            Supplier<Retention> retention,
            long revisionPeriodNanos,
            Scheduler clock) {
        var compaction =
                new AutomaticCompaction(store, time, retention, revisionPeriodNanos, clock);
        clock.repeatUnlessBusy(compaction::poll, PERIOD_NANOS);
        return compaction;
    }

    /// Keeps the history after `revision` even if the quota is near, as a backup needs it.
    public void keepAfter(LongSupplier revision) {
        dispensable = revision;
    }

    /// Skips the measurement if nothing was applied since the last one.
    private CompletableFuture<?> poll() {
        var applied = store.state().appliedIndex();
        if (applied == measuredAt) {
            return decide(); // Revisions age even without writes.
        }
        return store.queryAsCluster(Measured::of, Consistency.LOCAL)
                .thenComposeAsync(measured -> onMeasured(measured, applied), clock);
    }

    private CompletableFuture<?> onMeasured(Measured measured, long applied) {
        if (measured.isMore()) {
            return poll();
        }
        keyStats = measured.keyStats();
        quotaTarget = measured.quotaTarget();
        measuredAt = applied;
        return decide();
    }

    private CompletableFuture<?> decide() {
        var state = store.state();
        var isLeader = state.member().equals(state.leader());
        var target = policy.target(retention.get(), keyStats, clock.nanoTime());
        if (retention.get().fitsQuota() && quotaTarget > 0) {
            target = Math.min(quotaTarget, dispensable.getAsLong());
        }
        return isLeader && !store.isFrozen() && target > Math.max(keyStats.compacted(), 0)
                ? store.executeAsCluster(new Command.Compact(target))
                : CompletableFuture.completedFuture(true);
    }
}
