package io.balsa.raft.node;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.node.loop.OperatorRequest;
import io.balsa.raft.node.loop.RunningMember;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Makes a member do something now that it would otherwise do by itself later, or never. For
/// operators and tests.
///
/// Every call returns at once. Its effect shows in [RaftNode#state], and [RaftNode#await] can wait
/// for it. A call that is not possible now has no effect. No call is lost; if one is repeated
/// before it was processed, both are one.
public final class Trigger {
    private final RunningMember<?> runningMember;
    private final OperatorRequest election;
    private final OperatorRequest electionWithPreVote;
    private final OperatorRequest heartbeat;
    private final OperatorRequest purge;
    private final AtomicLong purgeThrough = new AtomicLong();

    Trigger(RunningMember<?> runningMember) {
        this.runningMember = runningMember;
        election =
                new OperatorRequest(
                        runningMember.inbox(), () -> new Event.ElectionRequested(false));
        electionWithPreVote =
                new OperatorRequest(runningMember.inbox(), () -> new Event.ElectionRequested(true));
        heartbeat = new OperatorRequest(runningMember.inbox(), Event.HeartbeatRequested::new);
        purge =
                new OperatorRequest(
                        runningMember.inbox(),
                        () -> new Event.PurgeRequested(purgeThrough.getAndSet(0)));
    }

    /// Campaigns now. Has no effect on a leader, nor on a member that may not lead.
    ///
    /// Members that hear a leader stay loyal to it, so this deposes no leader. To change the
    /// leader, use [GroupMembership#transferLeadership].
    ///
    /// @param preVote whether to ask for pre-votes first, which disturbs nobody if it would not win
    ///   (Raft thesis §9.6); without it, the member enters a new term, and a leader has to follow
    public void elect(boolean preVote) {
        (preVote ? electionWithPreVote : election).give();
    }

    /// Lets a leader send heartbeats now.
    public void heartbeat() {
        heartbeat.give();
    }

    /// Takes a snapshot of the present state, whatever the policy says, after any snapshot in
    /// progress. Completes with the last entry of the newest snapshot. Fails if the state machine
    /// takes no snapshots or the disk is full.
    public CompletableFuture<EntryId> snapshot() {
        return runningMember.takeSnapshot();
    }

    /// Purges the log up to `through`, inclusive, as far as a snapshot on disk contains it. Does
    /// not keep what is usually kept.
    public void purge(long through) {
        purgeThrough.accumulateAndGet(through, Math::max);
        purge.give();
    }
}
