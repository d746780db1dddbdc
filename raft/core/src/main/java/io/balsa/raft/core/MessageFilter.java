package io.balsa.raft.core;

/// Decides which messages to ignore: those of unknown senders, and those with impossible terms.
///
/// An unknown sender may be a new member whose entry has not arrived here yet, and may even lead.
/// So it is heard while this member has no leader. If another one really leads, this member's
/// leader soon falls silent. docs/internals/divergence.md has the proof.
final class MessageFilter {
    /// A term grows by one with each election. A member cannot be this far behind, so such a
    /// message is wrong.
    static final long TERM_LEAD_MAX = 1L << 30;

    private final CoreState state;

    MessageFilter(CoreState state) {
        this.state = state;
    }

    /// Must this message be ignored? A removed member that asks for something is told that it was.
    boolean rejects(MemberId from, Message message) {
        return notifyIfRemoved(from, message)
                || isImplausibleTerm(message.term())
                || (isNonMember(from) && !acceptsFromNonMember(from, message));
    }

    /// Must a snapshot be ignored? Only leaders send them.
    boolean ignoresSnapshot(MemberId from, long term) {
        return isImplausibleTerm(term) || (isNonMember(from) && !mayLead(from, term));
    }

    /// A member that was never in any term accepts any term.
    boolean isImplausibleTerm(long term) {
        return term - state.term() > TERM_LEAD_MAX && state.term() > 0;
    }

    /// If a removed member asks for something, tells it that it was removed. Returns whether it
    /// did.
    private boolean notifyIfRemoved(MemberId from, Message message) {
        var committed = state.committedMembership();
        if (!isRequest(message) || !committed.membership().retired().contains(from)) {
            return false;
        }
        state.outbox().send(from, new Message.Removed(state.term(), committed.index()));
        return true;
    }

    /// Is this a request of a follower or candidate? A leader's message is not: a removed leader
    /// leads until it has handed over.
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
            case Message.RequestPreVote _ -> true; // Asks, and changes nothing.
            case Message.PreVote _, Message.Vote _, Message.Removed _ ->
                    false; // Only members were asked.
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

    /// Can `from` be the leader or a candidate of `term`, as far as this member knows? Not if it
    /// was removed before that term.
    private boolean mayLead(MemberId from, long term) {
        if (term < state.term()) {
            return true; // It is told that its time is over.
        }
        if (term == state.term()) {
            return state.leader() == null;
        }
        return !state.committedMembership().membership().retired().contains(from)
                && !state.roleState().hasLiveLeader(state.now());
    }
}
