package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

/// The invariants that must hold for a member after every step.
final class Invariants {
    private Invariants() {}

    static void hold(CoreState state) {
        var ballot = state.ballot();
        var durable = state.durability();
        var log = state.log();
        check(ballot.term() >= durable.ballot().term(), "the disk is never ahead of the term");
        check(durable.index() <= log.lastIndex(), "the disk is never ahead of the log");
        check(state.commit() <= log.lastIndex(), "the commit index is within the log");
        check(state.commit() >= log.base().index(), "only committed entries are purged");
        check(log.lastTerm() <= ballot.term(), "no entry has a higher term than the member");
        if (state.roleState() instanceof LeaderState) {
            check(state.self().equals(ballot.votedFor()), "a leader voted for itself");
            check(ballot.hasSameTermAndVote(durable.ballot()), "a leader's own vote is durable");
            check(!state.ownLogTrust().isIsolated(), "an isolated member does not lead");
        }
    }
}
