package io.balsa.raft.host;

import io.balsa.raft.node.limit.Permits;
import io.balsa.raft.node.limit.TransferQuota;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;

/// What the replicas of a host may use together: memory, log space, elections and snapshot
/// transfers. Each gets its share through its [ReplicaDriver]. Thread-safe.
final class HostBudgets {
    private static final int ELECTIONS_PER_RETRY = 4;

    final Budget memory;

    /// The part of the memory that describes the entries in the logs.
    final Budget logIndex;

    final Budget log;
    final Permits elections;
    final Permits electionRetries;
    final AtomicInteger members = new AtomicInteger();
    private @Nullable TransferQuota transfers;

    HostBudgets(HostSetup.HostOptions options) {
        var memoryBytesMax = options.memoryBytesMax();
        logIndex =
                new Budget(memoryBytesMax == Long.MAX_VALUE ? memoryBytesMax : memoryBytesMax / 2);
        memory = new Budget(memoryBytesMax, logIndex::bytes);
        log = new Budget(options.logBytesMax());
        elections = new Permits(options.electionsMax());
        electionRetries = new Permits(Math.ceilDiv(options.electionsMax(), ELECTIONS_PER_RETRY));
    }

    /// The first member's limits count.
    synchronized TransferQuota transfers(SnapshotTransferLimits limits) {
        if (transfers == null) {
            transfers = TransferQuota.of(limits);
        }
        return transfers;
    }

    long memoryBytes() {
        return memory.bytes() + logIndex.bytes();
    }

    long logBytes() {
        return log.bytes();
    }

    /// Whether groups wait for their turn to campaign.
    boolean hasWaitingElections() {
        return elections.waiting() > 0;
    }

    /// Whether any member may have to compact its log ([ReplicaDriver#isLogLong]).
    boolean hasLongLogs() {
        return log.isHigh() || logIndex.isHigh();
    }
}
