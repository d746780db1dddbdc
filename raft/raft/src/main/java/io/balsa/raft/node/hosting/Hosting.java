package io.balsa.raft.node.hosting;

import io.balsa.raft.RaftState;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;

import org.slf4j.Logger;

import java.util.function.LongUnaryOperator;

/// One member's share of its [Host].
public final class Hosting {
    /// The heap that an entry takes while it is in the log, apart from its payload.
    private static final long INDEX_BYTES_PER_ENTRY = 48;

    private final Host host;
    private final Owner owner;
    private final Budget.Account memory;
    private final Budget.Account logIndex;
    private final Budget.Account log;
    private final Permits.Permit electionPermit;
    private final Permits.Permit retryPermit;

    // On the event loop.
    private LongUnaryOperator linger = LongUnaryOperator.identity();
    private long chargedEntries;
    private long chargedBytes;

    /// What has started the member. None of its methods may block.
    public interface Owner {
        /// The logger for events that an operator should see.
        default MemberLogger logger(Logger usual) {
            return MemberLogger.of(usual);
        }

        /// The member has been granted a permit, and its event loop must run.
        default void onPermit() {}

        /// Called at the end of each iteration of the event loop.
        default void onIteration(RaftState state, boolean isQuiescent) {}
    }

    public Hosting(Host host, Owner owner) {
        this.host = host;
        this.owner = owner;
        memory = host.memory.openAccount();
        logIndex = host.logIndex.openAccount();
        log = host.log.openAccount();
        electionPermit = host.elections.permit(owner::onPermit);
        retryPermit = host.electionRetries.permit(owner::onPermit);
        host.members.incrementAndGet();
    }

    public Owner owner() {
        return owner;
    }

    public Liveness liveness() {
        return host.liveness.get();
    }

    /// The member needs this to campaign, or to contact a host that has returned.
    public Permits.Permit electionPermit() {
        return electionPermit;
    }

    /// Takes the place of [#electionPermit] after several campaigns in a row have failed.
    public Permits.Permit retryPermit() {
        return retryPermit;
    }

    public Host.Transfers transfers(SnapshotTransferLimits limits) {
        return host.transfers(limits);
    }

    /// The memory for commands, messages and cached entries.
    public Budget.Account memory() {
        return memory;
    }

    /// How long this member's work may wait for more, so that both share a round of messages. Zero
    /// unless the host is so busy that a round spends about as long in its queues.
    public long lingerNanos() {
        return linger.applyAsLong(host.lingerNanos.getAsLong());
    }

    /// For the simulator, whose hosts are never busy. Call it before the member starts.
    public void adjustLinger(LongUnaryOperator adjustment) {
        linger = adjustment;
    }

    /// The number of members on the host, including this one.
    public int members() {
        return Math.max(1, host.members.get());
    }

    /// An equal share of the host's memory.
    public long shareBytes() {
        return memory.bytesMax() / members();
    }

    /// Records the size of this member's log.
    public void chargeLog(long entries, long payloadBytes) {
        var bytes = entries * NodeLimits.ENTRY_BYTES + payloadBytes;
        logIndex.add((entries - chargedEntries) * INDEX_BYTES_PER_ENTRY);
        log.add(bytes - chargedBytes);
        chargedEntries = entries;
        chargedBytes = bytes;
    }

    /// Whether this member should compact its log before its own policy says so.
    public boolean isLogLong() {
        return log.isHigh() || logIndex.isHigh();
    }

    /// Whether this member's log must not grow.
    public boolean isLogFull() {
        return log.isExhausted() || logIndex.isExhausted();
    }

    /// Returns what the member held. Call it once, after the member has stopped or failed to start.
    public void close() {
        memory.close();
        logIndex.close();
        log.close();
        host.members.decrementAndGet();
    }
}
