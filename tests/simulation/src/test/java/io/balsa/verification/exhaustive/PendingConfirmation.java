package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Role;

import java.util.List;

/// What a leader waits to have confirmed by a quorum. Only answers to messages that it sent
/// afterwards count.
final class PendingConfirmation {
    private final Bounds.Requests requests;
    private final Raft raft;

    /// The term in which this member, as leader, was last asked for the read.
    private long readTerm;

    /// The term in which this member, as its leader, has heard that a follower is unproven.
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

    /// Whether the leader has received this question before. To receive it again would add one more
    /// waiting read each time, without end.
    boolean isDuplicateReadRequest(SentMessage sentMessage) {
        return sentMessage.message() instanceof Message.RequestReadIndex(var term, _, _, _)
                && term == readTerm;
    }

    /// Does this leader count on answers to what it sends from now on? New voters must have heard
    /// of an entry of its own term that is committed; a read waits for a quorum that did; and a
    /// follower is proven once a quorum has answered what was sent after it was heard to be
    /// unproven.
    ///
    /// @param log the terms of its entries
    boolean isLate(List<Long> log) {
        return switch (requests) {
            case ADD_VOTER -> hasCommittedInTerm(log);
            case READ_ON_LEADER, READ_ON_ANY_MEMBER -> isReadRequested() && hasCommittedInTerm(log);
            case LOST_DISK -> isLeader() && unprovenTerm == raft.term();
            case PROPOSALS_ONLY, REMOVE_VOTER, TRANSFER -> false;
        };
    }

    private boolean isReadRequested() {
        return readTerm == raft.term();
    }

    private boolean hasCommittedInTerm(List<Long> log) {
        var commit = (int) raft.commitIndex();
        return isLeader() && commit > 0 && log.get(commit - 1) == raft.term();
    }

    /// Whether the leader would wait for ever without heartbeats.
    boolean wantsHeartbeats(List<Long> log) {
        return switch (requests) {
            case LOST_DISK -> isLate(log);
            default -> isReadRequested() && isLate(log);
        };
    }
}
