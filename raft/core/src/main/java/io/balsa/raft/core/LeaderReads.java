package io.balsa.raft.core;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;

/// Linearizable reads on the leader. A read must see the commit index at the time of the request.
/// It is answered when a quorum has confirmed that this member still led then (Raft thesis §6.4).
/// One round of heartbeats confirms all waiting reads, and one round is in progress at a time.
///
/// A follower's question confirms its own reads, because it was sent in this term after they began.
/// Where the two members are a quorum, as among three voters, it needs no round
/// (docs/decisions/0036).
///
/// Reads by lease need no message. While a quorum is loyal, no other leader can have been elected,
/// so nobody can have committed anything that this leader does not know (Raft thesis §6.4.1).
/// docs/internals/lease-reads.md has the proof and its conditions.
final class LeaderReads {
    static final int WAITING_MAX = 65_536;

    private final CoreState state;
    private final LeaderState leaderState;

    /// Reads that came before this leader's first entry was committed. Until then, it may not know
    /// what earlier leaders committed.
    private final ArrayDeque<ReadRequest> early = new ArrayDeque<>();

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long roundStamp = Long.MIN_VALUE;
    private long confirmedStamp = Long.MIN_VALUE;

    /// A read of this member, or of the follower `asker`.
    private record ReadRequest(long read, @Nullable MemberId requester) {}

    private record Waiting(ReadRequest request, long index, long stamp) {}

    LeaderReads(CoreState state, LeaderState leaderState) {
        this.state = state;
        this.leaderState = leaderState;
    }

    /// A follower asks for the index that its reads must see.
    void onRequest(MemberId requester, Message.RequestReadIndex request) {
        if (request.proven()
                && leaderState.hasCommittedInTerm()
                && leaderState.followers().isQuorumWith(requester)) {
            complete(new ReadRequest(request.read(), requester), state.commit());
        } else {
            add(request.read(), request.lease(), requester);
        }
    }

    /// Accepts a read of this member, or of the follower `asker`.
    ///
    /// @param lease may this leader's lease confirm it?
    void add(long read, boolean lease, @Nullable MemberId requester) {
        var request = new ReadRequest(read, requester);
        if (lease && holdsLease()) {
            complete(request, state.commit());
        } else if (early.size() + waiting.size() < WAITING_MAX) {
            early.add(request);
        } else if (requester == null) { // A follower asks again.
            reject(read, new Rejection.TooManyReads(WAITING_MAX));
        }
    }

    private boolean holdsLease() {
        return state.config().options().hasLease()
                && leaderState.hasCommittedInTerm()
                && !leaderState.mayHaveTransferred()
                && state.now() < leaseEnd();
    }

    /// The members of a quorum are loyal for the shortest election timeout after they received the
    /// messages that they have answered. They received them after they were sent, but their clocks
    /// may be faster than this one.
    private long leaseEnd() {
        var heard = leaderState.quorumSentAt();
        var drift = state.config().options().clockDriftMax();
        return heard == Long.MAX_VALUE
                ? heard
                : heard + (long) (state.timing().electionMinNanos() / (1 + drift));
    }

    /// Answers the reads that a quorum has confirmed.
    void confirm() {
        if (leaderState.hasCommittedInTerm()) {
            while (!early.isEmpty()) {
                var request = early.removeFirst();
                waiting.add(new Waiting(request, state.commit(), leaderState.nextStamp()));
            }
        }
        if (waiting.isEmpty()) {
            return;
        }
        confirmedStamp = leaderState.quorumStamp();
        while (!waiting.isEmpty() && waiting.getFirst().stamp() <= confirmedStamp) {
            var read = waiting.removeFirst();
            complete(read.request(), read.index());
        }
    }

    private void complete(ReadRequest request, long index) {
        if (request.requester() == null) {
            state.outbox().emit(new Effect.ReadAt(request.read(), index));
        } else {
            state.outbox()
                    .send(
                            request.requester(),
                            new Message.ReadIndex(state.term(), request.read(), index));
        }
    }

    /// Are heartbeats with `stamp` needed for reads? A finished round has confirmed all reads that
    /// it was for, so later ones need another round.
    boolean beginRound(long stamp) {
        if (waiting.isEmpty() || confirmedStamp < roundStamp) {
            return false;
        }
        roundStamp = stamp;
        return true;
    }

    /// This member stops leading, so it refuses all reads.
    void rejectAll() {
        early.forEach(this::reject);
        waiting.forEach(read -> reject(read.request()));
    }

    private void reject(ReadRequest request) {
        if (request.requester() == null) {
            reject(request.read(), new Rejection.NotLeader(null));
        }
    }

    private void reject(long read, Rejection reason) {
        state.outbox().emit(new Effect.RejectRead(read, reason));
    }
}
