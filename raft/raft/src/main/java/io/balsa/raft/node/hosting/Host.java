package io.balsa.raft.node.hosting;

import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// What the members of one process share. Every member has a host: a `RaftMember` and the server
/// have one for their single group, a `RaftHost` has one for all of its groups. Thread-safe.
///
/// A member gets its share as a [Hosting]. What groups share is bounded here, not for each group.
public final class Host {
    private static final int ELECTIONS_PER_RETRY = 4;

    final Budget memory;

    /// The part of the memory that describes the entries in the logs.
    final Budget logIndex;

    final Budget log;
    final Permits elections;
    final Permits electionRetries;
    final AtomicInteger members = new AtomicInteger();
    final Supplier<Liveness> liveness;
    final LongSupplier lingerNanos;
    private @Nullable Transfers transfers;

    /// The limits of the snapshots and files that all groups send.
    public record Transfers(Permits permits, RateLimiter rate) {}

    /// @param liveness returns the same instance until it changes; the host then wakes its members
    /// @param lingerNanos see [Hosting#lingerNanos]
    public Host(
            long memoryBytesMax,
            long logBytesMax,
            int electionsMax,
            Supplier<Liveness> liveness,
            LongSupplier lingerNanos) {

        logIndex =
                new Budget(memoryBytesMax == Long.MAX_VALUE ? memoryBytesMax : memoryBytesMax / 2);
        memory = new Budget(memoryBytesMax, logIndex::bytes);
        log = new Budget(logBytesMax);
        elections = new Permits(electionsMax);
        electionRetries = new Permits(Math.ceilDiv(electionsMax, ELECTIONS_PER_RETRY));
        this.liveness = liveness;
        this.lingerNanos = lingerNanos;
    }

    /// A host for one group. That group's own limits bound it, and its heartbeats are the only
    /// pings.
    public static Host ofOneGroup() {
        return new Host(Long.MAX_VALUE, Long.MAX_VALUE, 1, () -> Liveness.UNKNOWN, () -> 0);
    }

    /// The first member's limits count.
    synchronized Transfers transfers(SnapshotTransferLimits limits) {
        if (transfers == null) {
            transfers =
                    new Transfers(
                            new Permits(limits.transfersMax()),
                            new RateLimiter(limits.bytesPerSecondMax(), limits.windowBytes()));
        }
        return transfers;
    }

    public long memoryBytes() {
        return memory.bytes() + logIndex.bytes();
    }

    public long logBytes() {
        return log.bytes();
    }

    /// Whether groups wait for their turn to campaign.
    public boolean hasWaitingElections() {
        return elections.waiting() > 0;
    }

    /// Whether any member may have to compact its log ([Hosting#isLogLong]).
    public boolean hasLongLogs() {
        return log.isHigh() || logIndex.isHigh();
    }
}
