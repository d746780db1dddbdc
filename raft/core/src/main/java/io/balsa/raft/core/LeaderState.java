package io.balsa.raft.core;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;

/// A leader: replicates the log, commits entries and sends heartbeats (§5.3, §5.4).
final class LeaderState implements RoleState {
    private final CoreState state;
    private final Followers followers;
    private final Replication replication;
    private final LeaderReads reads;

    /// The bytes of this term's proposals that no quorum has yet.
    private final PendingBytes uncommitted = new PendingBytes();

    private final Reconfiguration changes;
    private final LeadershipTransfer transfer;
    private final FollowerLogTrust logTrust;
    private final long firstIndexOfTerm;
    private long heartbeatAt;
    private boolean isHeartbeatWanted;
    private long stamp;

    /// The largest difference between a stamp and the clock. Stamps are increased so that no two
    /// are equal.
    private long stampLead;

    /// Appends a no-op entry, which commits the entries of earlier leaders (§5.4.2, §8).
    LeaderState(CoreState state) {
        this.state = state;
        stamp = state.now();
        followers = new Followers(state);
        replication = new Replication(state, followers);
        var blank = state.append(1, 0);
        state.outbox().emit(new Effect.Blank(blank));
        firstIndexOfTerm = blank.index();
        reads = new LeaderReads(state, this);
        changes = new Reconfiguration(state, this);
        transfer = new LeadershipTransfer(state, followers);
        logTrust = new FollowerLogTrust(state, followers);
        heartbeatAt = state.now();
    }

    // ---- Messages from followers ----

    void onMessage(MemberId from, Message message) {
        switch (message) {
            case Message.Appended response -> onAppended(from, response);
            case Message.Buffered receipt -> onBuffered(from, receipt);
            case Message.Conflict response -> onConflict(from, response);
            case Message.HeartbeatResponse response -> onHeartbeatResponse(from, response);
            case Message.Isolated notice -> logTrust.onIsolated(from, notice);
            case Message.RequestReadIndex request -> reads.onRequest(from, request);
            default -> {} // A stale message for a candidate or follower.
        }
    }

    private void onAppended(MemberId from, Message.Appended response) {
        var follower = followers.onResponse(from, response);
        if (follower != null) {
            follower.onMatched(response.matched(), state.now());
            isHeartbeatWanted |= follower.unproven().takeRound();
            advanceCommit();
        }
    }

    private void onBuffered(MemberId from, Message.Buffered receipt) {
        var follower = followers.ofCurrent(from, receipt.stamp());
        if (follower != null && receipt.index() <= state.log().lastIndex()) {
            follower.onBuffered(receipt.index(), state.now());
        }
    }

    private void onConflict(MemberId from, Message.Conflict response) {
        var follower = followers.ofCurrent(from, response.stamp());
        if (follower == null) {
            return;
        }
        if (follower.deniesAcknowledgedEntry(response.rejected(), response.stamp())) {
            logTrust.onReverted(from, follower, response);
        } else {
            follower.onConflict(response.rejected(), lastAgreeing(response.hint()));
        }
    }

    /// The last index at which a log that ends with `hint` can match this one. Below the purge
    /// point, a snapshot is needed.
    private long lastAgreeing(EntryId hint) {
        return hint.index() < state.log().base().index()
                ? hint.index()
                : state.log().lastAgreeing(hint.index(), hint.term()).index();
    }

    private void onHeartbeatResponse(MemberId from, Message.HeartbeatResponse response) {
        var follower = followers.onResponse(from, response);
        if (follower != null) {
            follower.onDisk(response.disk());
            if (response.matched() > follower.matched()) {
                follower.onMatched(response.matched(), state.now());
                advanceCommit();
            }
            if (follower.isStuck(state.now(), state.timing().electionMinNanos() / 2)) {
                follower.onStuck();
            } else if (follower.hasForgotten(response.matched())) {
                follower.probe();
            }
        }
    }

    void onUnreachable(MemberId member) {
        var follower = followers.of(member);
        if (follower != null) {
            follower.pause();
        }
    }

    void onSnapshotFailed(MemberId member) {
        var follower = followers.of(member);
        if (follower != null) {
            follower.onSnapshotFailed(state.now());
        }
    }

    void onPersisted() {
        advanceCommit();
    }

    // ---- Proposals ----

    void propose(Event.Proposed proposed) {
        var reason = rejection(proposed);
        if (reason != null) {
            state.outbox().emit(new Effect.Reject(proposed.proposal(), reason));
            return;
        }
        var first = state.append(proposed.count(), proposed.bytes());
        uncommitted.add(state.log().lastIndex(), proposed.bytes());
        state.outbox().emit(new Effect.Accept(proposed.proposal(), first));
    }

    /// Why these proposals are rejected; null if they are accepted. Entries that a quorum has but
    /// this leader's own disk does not still count as uncommitted, because they are held in memory.
    private @Nullable Rejection rejection(Event.Proposed proposed) {
        var limits = state.config().limits();
        var settled = Math.min(state.commit(), state.durability().index());
        var waiting = state.log().lastIndex() - settled;
        var bytes = uncommitted.bytes(settled);
        if (proposed.isForwarded() && proposed.term() != state.term()) {
            return new Rejection.NotLeader(state.self());
        }
        var nextLeader = transfer.rejectsProposalsFor();
        if (nextLeader != null) {
            return new Rejection.Transferring(nextLeader);
        }
        if (!state.canWrite()) {
            var isFull = state.disk() == DiskState.FULL;
            return isFull ? new Rejection.DiskFull() : new Rejection.DiskStalled();
        }
        if (waiting + proposed.count() > limits.uncommittedEntriesMax()) {
            return new Rejection.TooManyUncommitted(limits.uncommittedEntriesMax());
        }
        if (bytes > 0 && bytes + proposed.bytes() > limits.uncommittedBytesMax()) {
            return new Rejection.TooManyUncommittedBytes(limits.uncommittedBytesMax());
        }
        return null;
    }

    // ---- Committing ----

    /// Commits the entries that a quorum has, if the last of them is of this term. Entries of
    /// earlier terms are committed only together with one of this term (§5.4.2).
    private void advanceCommit() {
        var reached = followers.matchedByQuorum();
        if (reached >= firstIndexOfTerm && state.commit(reached)) {
            state.prove(true);
            changes.onCommit();
        }
    }

    SortedMap<MemberId, Long> matched() {
        return followers.matched();
    }

    boolean hasCommittedInTerm() {
        return state.commit() >= firstIndexOfTerm;
    }

    // ---- Contact with a quorum ----

    /// The latest stamp that a quorum has acknowledged. This member was still the leader when it
    /// was sent.
    long quorumStamp() {
        return followers.stampOfQuorum();
    }

    /// The earliest time at which the messages acknowledged by a quorum can have been sent;
    /// [Long#MAX_VALUE] if this member alone is a quorum.
    long quorumSentAt() {
        var acknowledged = quorumStamp();
        return acknowledged == Long.MAX_VALUE || acknowledged == Message.NO_STAMP
                ? acknowledged
                : acknowledged - stampLead;
    }

    /// Check-quorum: a leader without responses from a quorum must step down. Otherwise its
    /// heartbeats would prevent the election of a reachable one (Raft thesis §6.2).
    private boolean hasLostQuorum() {
        return state.now() > quorumDeadline();
    }

    private long quorumDeadline() {
        var heard = followers.quorumHeardAt();
        return heard == Long.MAX_VALUE ? heard : heard + state.timing().electionMinNanos();
    }

    /// Sends heartbeats with the next messages.
    void heartbeatNow() {
        isHeartbeatWanted = true;
    }

    /// Whether a requested or periodic heartbeat is due.
    private boolean isHeartbeatDue() {
        return isHeartbeatWanted || (state.switches().heartbeat() && state.now() >= heartbeatAt);
    }

    // ---- Parts ----

    Followers followers() {
        return followers;
    }

    LeaderReads reads() {
        return reads;
    }

    Reconfiguration changes() {
        return changes;
    }

    FollowerLogTrust logTrust() {
        return logTrust;
    }

    LeadershipTransfer transfer() {
        return transfer;
    }

    /// Whether a later leader may exist although followers still respond to this one. A transfer
    /// bypasses leader stickiness, so once TimeoutNow is sent, no lease is valid for the rest of
    /// the term.
    boolean mayHaveTransferred() {
        return transfer.hasSentTimeoutNow();
    }

    // ---- Time ----

    void passTime() {
        transfer.passTime();
    }

    /// Whether this leader must step down: it has lost its quorum, was removed, or cannot write
    /// while others can.
    boolean mustStepDown() {
        return hasLostQuorum() || transfer.isOverdue();
    }

    /// The next stamp. A response that carries it proves that this member is the leader now.
    long nextStamp() {
        return stamp + 1;
    }

    private void takeStamp() {
        stamp = Math.max(stamp + 1, state.now());
        stampLead = Math.max(stampLead, stamp - state.now());
    }

    // ---- Sending: once per batch of events ----

    void flush() {
        changes.advance();
        var isHeartbeatDue = isHeartbeatDue();
        reads.confirm();
        takeStamp();
        followers.dropRemoved(stamp);
        var reading = reads.beginRound(stamp);
        if (isHeartbeatDue) {
            heartbeatAt = state.now() + state.timing().heartbeatNanos();
            isHeartbeatWanted = false;
        }
        followers.forEach((member, follower) -> {
            if (!follower.isIsolated()) {
                follower.onStamp(stamp);
                replication.replicate(member, follower, stamp);
                var withHeartbeat = isHeartbeatDue || reading;
                sendCommit(
                        member,
                        follower,
                        logTrust.prove(member, follower, withHeartbeat) || withHeartbeat);
            } else if (isHeartbeatDue) {
                logTrust.remind(member);
            }
        });
        transfer.flush();
    }

    private void sendCommit(MemberId member, Progress follower, boolean withHeartbeat) {
        if (withHeartbeat) {
            var lease = state.config().options().hasLease();
            state.outbox()
                    .send(
                            member,
                            new Message.Heartbeat(state.term(), state.commit(), stamp, lease));
            follower.onNotified(state.commit());
        } else if (follower.needsCommitNotice(state.commit())) {
            state.outbox().send(member, new Message.CommitNotice(state.term(), state.commit()));
            follower.onNotified(state.commit());
        }
    }

    @Override
    public Role role() {
        return new Role.Leader();
    }

    @Override
    public MemberId leader() {
        return state.self();
    }

    @Override
    public boolean hasLiveLeader(long now) {
        return true;
    }

    @Override
    public long deadline() {
        var lost = quorumDeadline();
        var stepDownAt = lost == Long.MAX_VALUE ? lost : lost + 1;
        var heartbeat = state.switches().heartbeat() ? heartbeatAt : Long.MAX_VALUE;
        return Math.min(Math.min(heartbeat, stepDownAt), transfer.deadline());
    }

    @Override
    public void leave() {
        state.recordLeaderContact(quorumStamp());
        reads.rejectAll();
        changes.leave();
        transfer.leave();
        followers.leave();
    }
}
