package io.balsa.raft.core;

/// Whether this member's own answers count. [FollowerLogTrust] is the leader's side.
///
/// A member that lost its disk may have helped to commit entries that it no longer has. With its
/// vote, a candidate without them could win. With its acknowledgement, an old leader could commit.
/// A leader that notices this isolates the member. But there may be no such leader. So an empty
/// member marks itself as unproven ([Ballot#unproven()]): its answers count for no majority until
/// the current leader has sent it everything that is committed.
///
/// In a new group, all members are empty. It begins with the votes and answers of all members: if a
/// minority has lost something, some other member has it, and refuses anything that contradicts it.
/// See docs/internals/divergence.md.
final class OwnLogTrust {
    private final CoreState state;
    private long unprovenId;
    private boolean isIsolated;

    OwnLogTrust(CoreState state) {
        this.state = state;
        unprovenId = state.freshNumber();
    }

    LogTrust logTrust() {
        if (isIsolated) {
            return LogTrust.ISOLATED;
        }
        if (state.ballot().repairing()) {
            return LogTrust.REPAIRING;
        }
        return state.ballot().unproven() ? LogTrust.UNPROVEN : LogTrust.PROVEN;
    }

    boolean isIsolated() {
        return isIsolated;
    }

    /// The `unprovenId` in this member's answers. It is almost certainly different from that of
    /// every other run of this member.
    long unprovenId() {
        return state.ballot().unproven() ? unprovenId : Message.NO_UNPROVEN_ID;
    }

    /// A leader has noticed that this member lost acknowledged entries. It gets a new `unprovenId`,
    /// because a leader that has proven it under the old one would not do so again. Returns false
    /// if the message is of another term and changes nothing.
    boolean onIsolate(Message.Isolate message) {
        if (message.term() != state.term()) {
            return false;
        }
        if (!isIsolated) {
            isIsolated = true;
            unprovenId = state.freshNumber();
        }
        state.prove(false);
        return true;
    }

    /// An operator has accepted this member again, and told the leader so.
    void onReadmit(Message.Readmit message) {
        if (message.term() == state.term()) {
            isIsolated = false;
        }
    }

    /// A leader has brought this member all that it may have forgotten, in this run. One that
    /// isolated it since was not satisfied with that.
    void onProven(Message.Proven message) {
        if (message.term() == state.term() && message.unprovenId() == unprovenId() && !isIsolated) {
            state.prove(true);
        }
    }

    /// An operator says that this member has everything that it acknowledged.
    void onVouchedFor(long change) {
        isIsolated = false;
        state.prove(true);
        state.outbox().emit(new Effect.RevertNoted(change));
    }
}
