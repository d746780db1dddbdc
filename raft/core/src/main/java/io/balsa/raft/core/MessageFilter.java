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
            case Message.RequestPreVote unused -> true;
            case Message.RequestVote unused -> true;
            case Message.RequestReadIndex unused -> true;
            case Message.PreVote unused -> false;
            case Message.Vote unused -> false;
            case Message.AppendEntries unused -> false;
            case Message.Appended unused -> false;
            case Message.Buffered unused -> false;
            case Message.Conflict unused -> false;
            case Message.Heartbeat unused -> false;
            case Message.HeartbeatResponse unused -> false;
            case Message.CommitNotice unused -> false;
            case Message.ReadIndex unused -> false;
            case Message.TimeoutNow unused -> false;
            case Message.Removed unused -> false;
            case Message.Isolate unused -> false;
            case Message.Isolated unused -> false;
            case Message.Readmit unused -> false;
            case Message.Proven unused -> false;
        };
    }

    private boolean isNonMember(MemberId from) {
        return !from.equals(state.leader())
                && !state.membership().isMember(from)
                && !state.committedMembership().membership().isMember(from);
    }

    private boolean acceptsFromNonMember(MemberId from, Message message) {
        var mayLead = mayLead(from, message.term());
        var raisesNoTerm = message.term() <= state.term();
        return switch (message) {
            case Message.RequestPreVote unused -> true; // Changes no state.
            // Only members were sent requests.
            case Message.PreVote unused -> false;
            case Message.Vote unused -> false;
            case Message.Removed unused -> false;
            case Message.AppendEntries unused -> mayLead;
            case Message.Heartbeat unused -> mayLead;
            case Message.CommitNotice unused -> mayLead;
            case Message.ReadIndex unused -> mayLead;
            case Message.TimeoutNow unused -> mayLead;
            case Message.Isolate unused -> mayLead;
            case Message.Readmit unused -> mayLead;
            case Message.Proven unused -> mayLead;
            case Message.RequestVote unused -> raisesNoTerm || mayLead;
            case Message.RequestReadIndex unused -> raisesNoTerm || mayLead;
            case Message.Appended unused -> raisesNoTerm || mayLead;
            case Message.Buffered unused -> raisesNoTerm || mayLead;
            case Message.Conflict unused -> raisesNoTerm || mayLead;
            case Message.HeartbeatResponse unused -> raisesNoTerm || mayLead;
            case Message.Isolated unused -> raisesNoTerm || mayLead;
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
