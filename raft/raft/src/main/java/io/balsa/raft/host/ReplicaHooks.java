package io.balsa.raft.host;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.RaftSetup;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// What a host does in each iteration of a replica's event loop. Runs on that loop only.
///
/// - **Time.** [Quiescence] takes the place of the core's timer, so that idle groups are silent.
/// - **Load.** On a busy host, the replica's work waits for more ([Linger]), and news that can wait
///   for the next message does not wake the loop.
/// - **Memory and log.** It charges both to the host's budgets. Above its share, the replica evicts
///   its cache and shortens its log. If that is not enough, it takes no more entries.
final class ReplicaHooks implements NodeDriver.Hooks {
    private final MemberId self;
    private final Timing timing;
    private final HostedReplica<?> replica;
    private final ReplicaDriver driver;
    private final NodeDriver.Controls loop;
    private final Raft raft;
    private final Linger linger;
    private final Quiescence quiescence;

    /// When to charge the memory again. Applying frees memory without waking the loop.
    private long chargeAt = Long.MAX_VALUE;

    ReplicaHooks(RaftSetup<?> setup, HostedReplica<?> replica, NodeDriver.Controls loop) {
        self = setup.member();
        timing = setup.timing();
        this.replica = replica;
        driver = replica.driver();
        this.loop = loop;
        raft = loop.core();
        linger = new Linger(timing);
        quiescence = new Quiescence(setup, driver, linger, loop);
    }

    @Override
    public void start() {
        quiescence.start();
    }

    @Override
    public NodeDriver.Pace pace() {
        linger.set(driver.lingerNanos());
        return linger.pace();
    }

    @Override
    public void beforeItems(long now) {
        quiescence.pollLiveness(now);
    }

    @Override
    public @Nullable Event filter(Event event, long now) {
        return quiescence.filter(event, now);
    }

    @Override
    public boolean defersChange(long now) {
        return quiescence.defersChange(now);
    }

    /// More entries would only queue for the disk, or stay in the log.
    @Override
    public boolean takesEntries() {
        return !(driver.memory().isExhausted() && loop.isWriting())
                && !(loop.isApplyBlocked() && driver.isLogFull());
    }

    @Override
    public void receive(MemberId from, PeerMessage.Activity message, long now) {
        quiescence.receive(from, message, now);
    }

    @Override
    public void pollTimers(long now) {
        if (driver.isLogLong()) {
            loop.shortenLog(driver.isLogFull());
        }
        quiescence.pollTimers(now);
    }

    @Override
    public @Nullable Rejection rejectProposal() {
        if (driver.memory().isExhausted()) {
            return new Rejection.TooManyUncommittedBytes(driver.memory().bytesMax());
        }
        return driver.isLogFull() ? new Rejection.LogFull() : null;
    }

    /// Nothing follows from such a write until another member sends a message: an acknowledgement
    /// to a leader, or the commit index to a follower. One iteration can then handle both.
    @Override
    public boolean defersCompletion(Effect.Persist write) {
        var change = write.log();
        return linger.isOn()
                && change != null
                && write.ballot() == null
                && write.snapshot() == null
                && change.entries().previous().index() == raft.durableIndex()
                && raft.commitIndex() <= raft.durableIndex()
                && !(isLeader() && raft.membership().isQuorum(List.of(self)));
    }

    @Override
    public void afterEffects(long now) {
        if (quiescence.endIteration(now)) {
            loop.prepareForPause();
        }
        driver.chargeLog(loop.logEntries(), loop.logBytes());
        chargeMemory(now);
    }

    private void chargeMemory(long now) {
        var waitingBytes = loop.waitingBytes();
        driver.chargeMemory(loop.cachedBytes() + waitingBytes);
        if (driver.memory().isExhausted()) {
            loop.shrinkCache();
            driver.chargeMemory(loop.cachedBytes() + waitingBytes);
        }
        chargeAt = waitingBytes == 0 ? Long.MAX_VALUE : now + chargeIntervalNanos();
    }

    private long chargeIntervalNanos() {
        return driver.memory().isExhausted() ? timing.heartbeatNanos() : linger.quietNanos();
    }

    @Override
    public void afterPublish(RaftState state) {
        replica.onIteration(state, quiescence.isQuiescent());
        if (linger.isSaturated() && !quiescence.isQuiescent() && needsNoAcknowledgement()) {
            loop.deferAcknowledgementsOf(raft.commitIndex());
        }
    }

    /// Whether a quorum has the whole log, and nothing waits for the remaining followers.
    private boolean needsNoAcknowledgement() {
        return isLeader()
                && raft.commitIndex() == raft.lastEntry().index()
                && !loop.awaitsFollowers();
    }

    private boolean isLeader() {
        return raft.role() instanceof Role.Leader;
    }

    @Override
    public long deadline(long now) {
        return Math.min(quiescence.deadline(), chargeAt);
    }

    @Override
    public void close() {
        quiescence.close();
    }
}
