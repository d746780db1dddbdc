package io.balsa.raft.host;

import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.limit.Permits;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.limit.TransferQuota;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.node.space.SharedDisk;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.function.LongUnaryOperator;

/// Drives one replica, and holds its share of the [HostBudgets]. [ReplicaHooks] is its part in the
/// replica's event loop.
public final class ReplicaDriver implements NodeDriver {
    /// The heap that an entry takes while it is in the log, apart from its payload.
    private static final long INDEX_BYTES_PER_ENTRY = 48;

    private final HostedReplica<?> replica;
    private final HostResources shared;
    private final Budget.Account memory;
    private final Budget.Account logIndex;
    private final Budget.Account log;
    private final Permits.Permit electionPermit;
    private final Permits.Permit retryPermit;

    // On the event loop.
    private LongUnaryOperator linger = LongUnaryOperator.identity();
    private long chargedEntries;
    private long chargedLogBytes;
    private long chargedMemoryBytes;

    ReplicaDriver(HostedReplica<?> replica, HostResources shared) {
        this.replica = replica;
        this.shared = shared;
        var budgets = shared.budgets();
        memory = budgets.memory.openAccount();
        logIndex = budgets.logIndex.openAccount();
        log = budgets.log.openAccount();
        electionPermit = budgets.elections.permit(replica::expediteLoop);
        retryPermit = budgets.electionRetries.permit(replica::expediteLoop);
        budgets.members.incrementAndGet();
    }

    /// For the simulator, whose hosts are never busy. Call it before the replica starts.
    public void adjustLinger(LongUnaryOperator adjustment) {
        linger = adjustment;
    }

    // ---- For the member ----

    @Override
    public Hooks attach(RaftSetup<?> setup, Controls loop) {
        return new ReplicaHooks(setup, replica, loop);
    }

    @Override
    public SharedDisk disk() {
        return shared.disk();
    }

    @Override
    public MemberLogger logger(Logger usual) {
        return replica.logger();
    }

    @Override
    public int members() {
        return Math.max(1, shared.budgets().members.get());
    }

    @Override
    public long shareBytes() {
        return memory.bytesMax() / members();
    }

    @Override
    public boolean watchesPeers() {
        return true;
    }

    @Override
    public TransferQuota transfers(SnapshotTransferLimits limits) {
        return shared.budgets().transfers(limits);
    }

    @Override
    public QueueBudget.@Nullable Limit reachedLimit() {
        return memory.isExhausted()
                ? new QueueBudget.Limit(
                        "bytes of commands on this host", "memoryBytesMax", memory.bytesMax())
                : null;
    }

    @Override
    public void onQueued(long deltaBytes) {
        memory.add(deltaBytes);
    }

    @Override
    public void close() {
        memory.close();
        logIndex.close();
        log.close();
        shared.budgets().members.decrementAndGet();
    }

    // ---- For the hooks ----

    Liveness liveness() {
        return shared.peers().liveness();
    }

    /// See [GroupScheduler#lingerNanos].
    long lingerNanos() {
        return linger.applyAsLong(shared.scheduler().lingerNanos());
    }

    /// The replica needs this to campaign, or to contact a host that has returned.
    Permits.Permit electionPermit() {
        return electionPermit;
    }

    /// Takes the place of [#electionPermit] after several campaigns in a row have failed.
    Permits.Permit retryPermit() {
        return retryPermit;
    }

    /// The memory for commands, messages and cached entries.
    Budget.Account memory() {
        return memory;
    }

    /// Records the memory that the replica holds outside its inbox.
    void chargeMemory(long bytes) {
        memory.add(bytes - chargedMemoryBytes);
        chargedMemoryBytes = bytes;
    }

    /// Records the size of the replica's log.
    void chargeLog(long entries, long payloadBytes) {
        var bytes = entries * NodeLimits.ENTRY_BYTES + payloadBytes;
        logIndex.add((entries - chargedEntries) * INDEX_BYTES_PER_ENTRY);
        log.add(bytes - chargedLogBytes);
        chargedEntries = entries;
        chargedLogBytes = bytes;
    }

    /// Whether the replica should shorten its log before its own policy says so. Thread-safe.
    boolean isLogLong() {
        return log.isHigh() || logIndex.isHigh();
    }

    /// Whether the replica's log must not grow.
    boolean isLogFull() {
        return log.isExhausted() || logIndex.isExhausted();
    }
}
