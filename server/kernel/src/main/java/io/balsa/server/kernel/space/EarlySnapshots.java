package io.balsa.server.kernel.space;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.raft.Consistency;
import io.balsa.raft.Trigger;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;

/// Takes snapshots before the policy's thresholds are reached, where that shortens a restart.
///
/// The thresholds suit a large index, or the highest write rates. Otherwise, replaying that much of
/// the log would take far longer than loading the snapshot.
public final class EarlySnapshots {
    private static final long INTERVAL_NANOS = SECONDS.toNanos(20);

    /// How many times as often as by the policy, at most.
    private static final int FREQUENCY_MAX = 10;

    /// Loading this much of the index takes about twice as long as replaying a write.
    private static final long INDEX_BYTES_PER_WRITE = 4_096;

    private final ReplicatedStore store;
    private final Trigger trigger;
    private final long entriesMin;

    // As of the last poll.
    private long snapshotIndex = -1;
    private long keyWrites;

    /// At most those that the snapshot covers.
    private long savedKeyWrites;

    private EarlySnapshots(ReplicatedStore store, Trigger trigger, long entriesMax) {
        this.store = store;
        this.trigger = trigger;
        this.entriesMin = entriesMax / FREQUENCY_MAX;
    }

    /// Starts the task, which runs until the member stops.
    ///
    /// @param entriesMax after how many entries the policy takes a snapshot
    public static void start(
            ReplicatedStore store, Trigger trigger, long entriesMax, Scheduler scheduler) {
        scheduler.repeat(new EarlySnapshots(store, trigger, entriesMax)::poll, INTERVAL_NANOS);
    }

    /// An entry may be a transaction that writes many keys.
    private void poll() {
        var log = store.state().log();
        if (log.snapshot().index() != snapshotIndex) {
            snapshotIndex = log.snapshot().index();
            savedKeyWrites = keyWrites;
        }
        keyWrites = store.counters().of(Counter.PUTS) + store.counters().of(Counter.DELETES);
        var writes = Math.max(log.appliedIndex() - snapshotIndex, keyWrites - savedKeyWrites);
        if (writes > entriesMin) {
            var _ =
                    store.queryAsCluster(replica -> replica.space().indexBytes(), Consistency.LOCAL)
                            .thenAccept(indexBytes -> snapshotIfWorthwhile(writes, indexBytes));
        }
    }

    private void snapshotIfWorthwhile(long writes, long indexBytes) {
        if (writes >= indexBytes / INDEX_BYTES_PER_WRITE) {
            var _ = trigger.snapshot();
        }
    }
}
