package io.balsa.raft.core;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.LogTrust;

/// Tracks whether this member's own votes and acknowledgements count. [FollowerLogTrust] is the
/// leader's side.
///
/// A member that lost its disk may have helped to commit entries that it no longer has. With its
/// vote, a candidate without them could win. With its acknowledgement, a stale leader could commit.
/// A leader that detects the loss isolates the member, but there may be no such leader. So an empty
/// member marks itself *unproven* ([Ballot#unproven()]): its responses count towards no majority
/// until the current leader has sent it everything that is committed.
///
/// In a new group all members are empty, so the first election and commit need all voters: if a
/// minority has lost data, some other member still has it and rejects anything that conflicts with
/// it. See docs/internals/divergence.md.
final class OwnLogTrust {
    private final CoreState state;
    private long unprovenId;
    private boolean isIsolated;

    /// The term whose leader last proved this process; 0 if none has.
    private long provenInTerm;

    OwnLogTrust(CoreState state) {
        this.state = state;
        unprovenId = state.freshNumber();
    }

    LogTrust logTrust() {
        if (isIsolated) {
            return LogTrust.ISOLATED;
        }
        if (reportedBallot().repairing()) {
            return LogTrust.REPAIRING;
        }
        return reportedBallot().unproven() ? LogTrust.UNPROVEN : LogTrust.PROVEN;
    }

    /// An operator who sees that a member is proven may replace the next disk. So it is reported
    /// only once no crash can undo it.
    private Ballot reportedBallot() {
        return state.ballot().unproven() ? state.ballot() : state.durability().leastProvenBallot();
    }

    boolean isIsolated() {
        return isIsolated;
    }

    /// The `unprovenId` in this member's responses. It almost certainly differs after every
    /// restart.
    long unprovenId() {
        return state.ballot().unproven() ? unprovenId : Message.NO_UNPROVEN_ID;
    }

    /// False while this member is proven, but its disk does not say so yet.
    boolean isDurable() {
        return reportedBallot().unproven() == state.ballot().unproven();
    }

    /// The `unprovenId` for a response that does not wait for the disk.
    long durableUnprovenId() {
        return reportedBallot().unproven() ? unprovenId : Message.NO_UNPROVEN_ID;
    }

    /// A leader has detected that this member lost acknowledged entries. The member picks a new
    /// `unprovenId`, because a leader that has proven it under the old one would not do so again.
    ///
    /// Returns false if the message is obsolete: it is from another term, or its leader has proven
    /// this member, which cannot have lost entries again without a restart.
    boolean onIsolate(Message.Isolate message) {
        if (message.term() != state.term() || message.term() == provenInTerm) {
            return false;
        }
        if (!isIsolated) {
            isIsolated = true;
            unprovenId = state.freshNumber();
        }
        state.prove(false);
        return true;
    }

    /// An operator has readmitted this member through the leader.
    void onReadmit(Message.Readmit message) {
        if (message.term() == state.term()) {
            isIsolated = false;
        }
    }

    /// A leader has sent this incarnation everything that it may have lost. Ignored if the member
    /// has been isolated since.
    void onProven(Message.Proven message) {
        if (message.term() == state.term() && message.unprovenId() == unprovenId() && !isIsolated) {
            state.prove(true);
            provenInTerm = message.term();
            state.campaignPolicy().onLeader();
        }
    }

    /// An operator asserts that this member has everything that it acknowledged.
    void onVouchedFor(long change) {
        isIsolated = false;
        state.prove(true);
        state.outbox().emit(new Effect.RevertNoted(change));
    }
}
