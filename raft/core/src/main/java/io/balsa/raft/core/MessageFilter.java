package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

/// Decides which messages to ignore: those from unknown senders, and those with implausible terms.
///
/// An unknown sender may be a new member whose entry has not arrived here yet, and may even be the
/// leader. So its messages are accepted while this member has no leader. If it really is the
/// leader, this member's own leader soon stops sending heartbeats. docs/internals/divergence.md has
/// the proof.
final class MessageFilter {
    /// A term grows by one per election. No member can be this far behind, so such a message is
    /// invalid.
    static final long TERM_LEAD_MAX = 1L << 30;

    private final CoreState state;

    MessageFilter(CoreState state) {
        this.state = state;
    }

    /// Whether this message must be ignored. A request from a removed member gets a
    /// [Message.Removed] in response.
    boolean rejects(MemberId from, Message message) {
        return notifyIfRemoved(from, message)
                || isImplausibleTerm(message.term())
                || (isNonMember(from) && !acceptsFromNonMember(from, message));
    }

    /// Whether a snapshot must be ignored. Only leaders send them.
    boolean ignoresSnapshot(MemberId from, long term) {
        return isImplausibleTerm(term) || (isNonMember(from) && !mayLead(from, term));
    }

    /// A member that is still in term 0 accepts any term.
    boolean isImplausibleTerm(long term) {
        return term - state.term() > TERM_LEAD_MAX && state.term() > 0;
    }

    /// Responds to a request from a removed member with [Message.Removed]. Returns whether it did.
    private boolean notifyIfRemoved(MemberId from, Message message) {
        var committed = state.committedMembership();
        if (!isRequest(message) || !committed.membership().retired().contains(from)) {
            return false;
        }
        state.outbox().send(from, new Message.Removed(state.term(), committed.index()));
        return true;
    }

    /// Whether this is a request from a follower or candidate. A leader's messages are not: a
    /// removed leader leads until it has transferred leadership.
    private static boolean isRequest(Message message) {
        return switch (message) {
            case Message.RequestPreVote _, Message.RequestVote _, Message.RequestReadIndex _ ->
                    true;
            case Message.PreVote _,
                    Message.Vote _,
                    Message.AppendEntries _,
                    Message.Appended _,
                    Message.Conflict _,
                    Message.Heartbeat _,
                    Message.HeartbeatResponse _,
                    Message.CommitNotice _,
                    Message.ReadIndex _,
                    Message.TimeoutNow _,
                    Message.Removed _,
                    Message.Isolate _,
                    Message.Isolated _,
                    Message.Readmit _,
                    Message.Proven _ ->
                    false;
        };
    }

    private boolean isNonMember(MemberId from) {
        return !from.equals(state.leader())
                && !state.membership().isMember(from)
                && !state.committedMembership().membership().isMember(from);
    }

    private boolean acceptsFromNonMember(MemberId from, Message message) {
        return switch (message) {
            case Message.RequestPreVote _ -> true; // Changes no state.
            case Message.PreVote _, Message.Vote _, Message.Removed _ ->
                    false; // Only members were sent requests.
            case Message.AppendEntries _,
                    Message.Heartbeat _,
                    Message.CommitNotice _,
                    Message.ReadIndex _,
                    Message.TimeoutNow _,
                    Message.Isolate _,
                    Message.Readmit _,
                    Message.Proven _ ->
                    mayLead(from, message.term());
            case Message.RequestVote _,
                    Message.RequestReadIndex _,
                    Message.Appended _,
                    Message.Conflict _,
                    Message.HeartbeatResponse _,
                    Message.Isolated _ ->
                    message.term() <= state.term() || mayLead(from, message.term());
        };
    }

    /// Whether `from` can be the leader or a candidate of `term`, as far as this member knows. Not
    /// if it was removed before that term.
    private boolean mayLead(MemberId from, long term) {
        if (term < state.term()) {
            return true; // The response makes it step down.
        }
        if (term == state.term()) {
            return state.leader() == null;
        }
        return !state.committedMembership().membership().retired().contains(from)
                && !state.roleState().hasLiveLeader(state.now());
    }
}
