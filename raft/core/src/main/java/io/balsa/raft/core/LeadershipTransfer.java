package io.balsa.raft.core;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

/// Leadership transfer on the leader (Raft thesis §3.10). It rejects proposals, waits until the
/// target has all entries, then sends it TimeoutNow. If the transfer times out, the leader resumes.
///
/// Proposals are rejected only once the target has nearly caught up. Otherwise writes would stall
/// needlessly.
final class LeadershipTransfer {
    private static final long NEVER = Long.MAX_VALUE;

    private final CoreState state;
    private final Followers followers;
    private final long term;

    private @Nullable MemberId to;

    /// The id of the transfer in progress; null if no caller is waiting for it.
    private @Nullable Long transfer;

    private long giveUpAt = NEVER;
    private long timeoutNowAt;
    private long nextAttemptAt = Long.MIN_VALUE;
    private boolean hasSentTimeoutNow;
    private boolean isRetiring;
    private boolean holdsProposals;

    /// The leader is transferring because its disk is unwritable while a quorum can still write.
    private boolean isTransferringForDisk;

    LeadershipTransfer(CoreState state, Followers followers) {
        this.state = state;
        this.followers = followers;
        term = state.term();
    }

    /// The transfer's target; null if there is no transfer.
    @Nullable MemberId to() {
        return to;
    }

    /// The target while proposals are rejected so that it can catch up; null while they are
    /// accepted.
    @Nullable MemberId rejectsProposalsFor() {
        return holdsProposals ? to : null;
    }

    /// Whether TimeoutNow may have been sent in this term.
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

    /// This leader is no longer a voter. It transfers leadership, and steps down even if that
    /// fails.
    void retire() {
        isRetiring = true;
        var next = mostUpToDate();
        if (next != null && to == null) {
            begin(next);
        }
    }

    /// The healthy voter with the highest priority among those that keep up, and then with the
    /// longest log; null if there is no other voter.
    private @Nullable MemberId mostUpToDate() {
        return state.membership().voterSets().getLast().stream()
                .filter(voter -> followers.of(voter) != null)
                .max(
                        comparing(followers::isHealthy)
                                .thenComparing(followers::isWriting)
                                .thenComparingInt(this::priorityIfCaughtUp)
                                .thenComparingLong(this::matched)
                                .thenComparing(reverseOrder()))
                .orElse(null);
    }

    private int priorityIfCaughtUp(MemberId member) {
        return isNearlyCaughtUp(member) ? followers.readiness(member).priority() : 0;
    }

    private long matched(MemberId member) {
        var follower = followers.of(member);
        return follower == null ? 0 : follower.matched();
    }

    /// Votes must be persisted. If a quorum needs this member's vote and its disk is unwritable, a
    /// transfer would leave the group without a leader.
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

    /// Whether `member` is healthy and has nearly all committed entries. Its distance from the end
    /// of the log is meaningless while many proposals are in flight.
    private boolean isNearlyCaughtUp(MemberId member) {
        var follower = followers.of(member);
        var lag = state.config().options().promotionLagEntriesMax();
        return follower != null
                && follower.isReplicating()
                && follower.matched() >= state.commit() - lag
                && followers.isHealthy(member);
    }

    /// Aborts the transfer if it has timed out or is no longer possible.
    void passTime() {
        transferIfUnwritable();
        transferIfNotApplying();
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

    /// If this leader's disk is unwritable, it transfers leadership to a member that can write, and
    /// steps down if none takes over in time. It does so only if a quorum can write. Otherwise
    /// nothing would be gained, and reads would stop, because a new leader must commit an entry
    /// before it can serve them.
    private void transferIfUnwritable() {
        if (isRetiring) {
            return;
        }
        if (isTransferringForDisk && (state.canWrite() || !followers.canWrite())) {
            isTransferringForDisk = false;
            to = null;
            giveUpAt = NEVER;
        } else if (!state.canWrite() && to == null && followers.canWrite()) {
            var next = mostUpToDate();
            if (next != null) {
                isTransferringForDisk = true;
                begin(next);
            }
        }
    }

    /// Callers on a leader that does not apply get no results. It stays if no other voter is
    /// healthy, because a command that stalls one state machine often stalls all.
    private void transferIfNotApplying() {
        if (state.applies() || to != null || isRetiring || state.now() < nextAttemptAt) {
            return;
        }
        var next = mostUpToDate();
        if (next != null && isNearlyCaughtUp(next)) {
            nextAttemptAt = state.now() + 2 * state.timing().electionMaxNanos();
            begin(next);
        }
    }

    private void giveUp(ChangeRejection reason) {
        if (transfer != null) {
            reject(transfer, reason);
        }
        transfer = null;
        to = null;
        giveUpAt = NEVER;
    }

    /// Whether this member should no longer lead, and has timed out waiting for a successor.
    boolean isOverdue() {
        return (isRetiring || isTransferringForDisk) && state.now() >= giveUpAt;
    }

    /// Sends TimeoutNow once the target has all entries, and resends it periodically in case it is
    /// lost. A leader that cannot write picks the first member that catches up.
    void flush() {
        if (isTransferringForDisk && to != null && matched(to) < state.log().lastIndex()) {
            to = mostUpToDate();
        }
        holdsProposals |= to != null && isNearlyCaughtUp(to);
        if (to != null && state.now() >= timeoutNowAt && canTakeOver(to)) {
            state.outbox().send(to, new Message.TimeoutNow(term));
            timeoutNowAt = state.now() + state.timing().heartbeatNanos();
            hasSentTimeoutNow = true;
        }
    }

    /// A leader that has to go accepts a successor that does not apply.
    private boolean canTakeOver(MemberId member) {
        return matched(member) == state.log().lastIndex()
                && (followers.readiness(member).applies() || isRetiring || isTransferringForDisk);
    }

    long deadline() {
        return to != null && canTakeOver(to) ? Math.min(giveUpAt, timeoutNowAt) : giveUpAt;
    }

    /// This member steps down: reports the outcome of the transfer.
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
