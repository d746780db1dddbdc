package io.balsa.raft.core;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;

import org.jspecify.annotations.Nullable;

/// Leadership transfer on the leader (Raft thesis §3.10). It refuses proposals, waits until the
/// next leader has all entries, then asks it to start an election at once. If that takes too long,
/// the leader continues.
///
/// It refuses proposals only when the next leader is nearly up to date. Otherwise all writes would
/// stop for nothing.
final class LeadershipTransfer {
    private static final long NEVER = Long.MAX_VALUE;

    private final CoreState state;
    private final Followers followers;
    private final long term;

    private @Nullable MemberId to;

    /// The number of the transfer in progress; null if nobody waits for it.
    private @Nullable Long transfer;

    private long giveUpAt = NEVER;
    private long timeoutNowAt;
    private boolean hasSentTimeoutNow;
    private boolean isRetiring;
    private boolean holdsProposals;

    /// The leader hands over because its disk accepts no writes, and those of a quorum do.
    private boolean isTransferringForDisk;

    LeadershipTransfer(CoreState state, Followers followers) {
        this.state = state;
        this.followers = followers;
        term = state.term();
    }

    /// The next leader; null if there is no transfer.
    @Nullable MemberId to() {
        return to;
    }

    /// The next leader while proposals are refused so that it can catch up; null while they are
    /// accepted.
    @Nullable MemberId rejectsProposalsFor() {
        return holdsProposals ? to : null;
    }

    /// May another member have been asked in this term to start an election at once?
    boolean hasSentTimeoutNow() {
        return hasSentTimeoutNow;
    }

    void request(Event.TransferRequested request) {
        var next = request.to() == null ? mostUpToDate() : request.to();
        if (to != null) {
            reject(request.transfer(), new ChangeRejection.Transferring(to));
        } else if (next == null) {
            reject(request.transfer(), new ChangeRejection.EmptyMembership());
        } else if (next.equals(state.self())) {
            state.outbox().emit(new Effect.TransferDone(request.transfer()));
        } else if (!state.membership().isVoter(next)) {
            reject(request.transfer(), new ChangeRejection.NotAVoter(next));
        } else if (awaitsSnapshot(next)) {
            reject(request.transfer(), new ChangeRejection.TooFarBehind(next));
        } else if (lacksWritableQuorum()) {
            reject(request.transfer(), new ChangeRejection.NoQuorumToElect());
        } else {
            transfer = request.transfer();
            begin(next);
        }
    }

    /// This leader is no longer a voter. It hands over, and steps down in any case.
    void retire() {
        isRetiring = true;
        isTransferringForDisk = false;
        var next = mostUpToDate();
        if (next != null && to == null) {
            begin(next);
        }
    }

    /// The voter that answers and has the longest log; null if there is none.
    private @Nullable MemberId mostUpToDate() {
        return state.membership().voterSets().getLast().stream()
                .filter(voter -> followers.of(voter) != null)
                .max(
                        comparing(followers::isHealthy)
                                .thenComparingLong(this::matched)
                                .thenComparing(reverseOrder()))
                .orElse(null);
    }

    private long matched(MemberId member) {
        var follower = followers.of(member);
        return follower == null ? 0 : follower.matched();
    }

    /// Votes must be written to disk. If a quorum needs this member's vote, and its disk accepts no
    /// writes, the group would have no leader.
    private boolean lacksWritableQuorum() {
        return !state.canWrite() && !followers.canWrite();
    }

    private boolean awaitsSnapshot(MemberId member) {
        var follower = followers.of(member);
        return follower != null && follower.awaitsSnapshot();
    }

    private void begin(MemberId next) {
        to = next;
        giveUpAt = state.now() + state.timing().electionMinNanos();
        timeoutNowAt = state.now();
        holdsProposals = isTransferringForDisk || isNearlyCaughtUp(next);
    }

    /// Could `member` lead, and does it have nearly all committed entries? Its distance from the
    /// end of the log does not matter while many proposals are in progress.
    private boolean isNearlyCaughtUp(MemberId member) {
        var follower = followers.of(member);
        var lag = state.config().options().promotionLagEntriesMax();
        return follower != null
                && follower.isReplicating()
                && follower.matched() >= state.commit() - lag
                && followers.isHealthy(member);
    }

    /// Gives up if the transfer takes too long, or is no longer possible.
    void passTime() {
        transferIfUnwritable();
        if (to == null || isRetiring || isTransferringForDisk) {
            return;
        }
        if (!state.membership().isVoter(to)) {
            giveUp(new ChangeRejection.NotAVoter(to));
        } else if (lacksWritableQuorum()) {
            giveUp(new ChangeRejection.NoQuorumToElect());
        } else if (state.now() >= giveUpAt) {
            giveUp(
                    holdsProposals
                            ? new ChangeRejection.TransferTimedOut(to)
                            : new ChangeRejection.TooFarBehind(to));
        }
    }

    /// If this leader's disk accepts no writes, it hands over to a member that can write, and steps
    /// down if nobody takes over in time. It does so only if a quorum can write. Otherwise nothing
    /// would be gained, and reads would stop, because a new leader must write before it may answer
    /// them.
    private void transferIfUnwritable() {
        if (isRetiring) {
            return;
        }
        if (isTransferringForDisk && (state.canWrite() || !followers.canWrite())) {
            isTransferringForDisk = false;
            to = null;
            holdsProposals = false;
            giveUpAt = NEVER;
        } else if (!state.canWrite() && to == null && followers.canWrite()) {
            var next = mostUpToDate();
            if (next != null) {
                isTransferringForDisk = true;
                begin(next);
            }
        }
    }

    private void giveUp(ChangeRejection reason) {
        if (transfer != null) {
            reject(transfer, reason);
        }
        transfer = null;
        to = null;
        holdsProposals = false;
        giveUpAt = NEVER;
    }

    /// Should this member no longer lead, and has it waited long enough for another leader?
    boolean isOverdue() {
        return (isRetiring || isTransferringForDisk) && state.now() >= giveUpAt;
    }

    /// Asks the next leader to take over when it has all entries. Repeats this later, because the
    /// message may be lost. A leader that cannot write asks the first member that has them.
    void flush() {
        if (isTransferringForDisk && to != null && matched(to) < state.log().lastIndex()) {
            to = mostUpToDate();
        }
        holdsProposals |= to != null && isNearlyCaughtUp(to);
        if (to != null && state.now() >= timeoutNowAt && matched(to) == state.log().lastIndex()) {
            state.outbox().send(to, new Message.TimeoutNow(term));
            timeoutNowAt = state.now() + state.timing().heartbeatNanos();
            hasSentTimeoutNow = true;
        }
    }

    long deadline() {
        return to != null && matched(to) == state.log().lastIndex()
                ? Math.min(giveUpAt, timeoutNowAt)
                : giveUpAt;
    }

    /// This member stops leading. Was the transfer successful?
    void leave() {
        if (transfer == null) {
            return;
        }
        if (state.term() > term) {
            state.outbox().emit(new Effect.TransferDone(transfer));
        } else {
            reject(transfer, new ChangeRejection.LeadershipLost());
        }
    }

    private void reject(long transfer, ChangeRejection reason) {
        state.outbox().emit(new Effect.RejectTransfer(transfer, reason));
    }
}
