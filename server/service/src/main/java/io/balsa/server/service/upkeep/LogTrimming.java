package io.balsa.server.service.upkeep;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.raft.node.NodeTrigger;

import java.util.concurrent.CompletableFuture;

/// Keeps the Raft log short while the disk is nearly full.
///
/// The log may otherwise be larger than the reserve of [DiskSpace]. A member that catches up would
/// then need more space than the others had when they raised `NOSPACE`. Once its disk is full, it
/// can take no snapshot, and so can never purge that log.
final class LogTrimming {
    /// The log is purged whenever the revision files have grown by this fraction of the reserve.
    private static final int RESERVE_DIVISOR = 4;

    private final DiskSpace space;
    private final NodeTrigger trigger;

    private CompletableFuture<?> trimming = completedFuture(null);

    /// The smallest size of the revision files since the last attempt.
    private long trimmedAtBytes = Long.MIN_VALUE;

    LogTrimming(DiskSpace space, NodeTrigger trigger) {
        this.space = space;
        this.trigger = trigger;
    }

    void advance(Statistics statistics) {
        trimmedAtBytes = Math.min(trimmedAtBytes, statistics.bytes());
        if (!space.isNearlyFull()
                || !trimming.isDone()
                || statistics.bytes() < trimmedAtBytes + space.reserveBytes() / RESERVE_DIVISOR) {
            return;
        }
        trimmedAtBytes = statistics.bytes();
        trimming = trigger.snapshot().thenAccept(last -> trigger.purge(last.index()));
    }
}
