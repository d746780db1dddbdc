package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.Role;

import java.util.List;

/// What a leader waits to have confirmed by a quorum. Only responses to messages that it sent
/// afterwards count.
final class PendingConfirmation {
    private final Bounds.Requests requests;
    private final Raft raft;

    /// The term in which this member, as leader, last received the read request.
    private long readTerm;

    /// The term in which this member, as leader, learned that a follower is unproven.
    private long unprovenTerm;

    PendingConfirmation(Bounds.Requests requests, Raft raft) {
        this.requests = requests;
        this.raft = raft;
    }

    /// Notes the next event of the member.
    void note(Event event) {
        if (!isLeader()) {
            return;
        }
        if (event instanceof Event.ReadRequested
                || (event instanceof Event.Received(_, Message.RequestReadIndex(var term, _, _, _))
                        && term == raft.term())) {
            readTerm = raft.term();
        }
        if (event instanceof Event.Received(_, Message.Acknowledgement response)
                && response.term() == raft.term()
                && response.unprovenId() != Message.NO_UNPROVEN_ID) {
            unprovenTerm = raft.term();
        }
    }

    private boolean isLeader() {
        return raft.role() instanceof Role.Leader;
    }

    /// Whether the leader has received this request before. Each redelivery would add another
    /// waiting read, making the state space infinite.
    boolean isDuplicateReadRequest(SentMessage sentMessage) {
        return sentMessage.message() instanceof Message.RequestReadIndex(var term, _, _, _)
                && term == readTerm;
    }

    /// Whether this leader is waiting for responses to what it sends from now on. New voters must
    /// know of a committed entry of its term; remaining voters must have responded; a read waits
    /// for a quorum that does; and a follower is proven once a quorum has responded to what was
    /// sent after it was found to be unproven.
    ///
    /// @param log the terms of its entries
    boolean isLate(List<Long> log) {
        return switch (requests) {
            case ADD_VOTER -> hasCommittedInTerm(log);
            case READ_ON_LEADER, READ_ON_ANY_MEMBER -> isReadRequested() && hasCommittedInTerm(log);
            case LOST_DISK -> isLeader() && unprovenTerm == raft.term();
            case REMOVE_VOTER -> isLeader();
            case PROPOSALS_ONLY, TRANSFER -> false;
        };
    }

    private boolean isReadRequested() {
        return readTerm == raft.term();
    }

    private boolean hasCommittedInTerm(List<Long> log) {
        var commit = (int) raft.commitIndex();
        return isLeader() && commit > 0 && log.get(commit - 1) == raft.term();
    }

    /// Whether the leader would wait forever without heartbeats.
    boolean wantsHeartbeats(List<Long> log) {
        return switch (requests) {
            case LOST_DISK -> isLate(log);
            default -> isReadRequested() && isLate(log);
        };
    }
}
