package io.balsa.raft.core;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Membership changes on the leader: one at a time, with joint consensus if voters change (§6).
///
/// When a joint membership is committed, the leader appends the final one automatically, even if
/// another leader started the change.
final class Reconfiguration {
    private static final int NO_OP_CHANGES_MAX = 1_024;

    private final CoreState state;
    private final LeaderState leaderState;
    private final LearnerCatchUp catchUp;
    private final long leadsSince;

    /// No-op changes. They succeed once a quorum has confirmed that this member was still the
    /// leader when they arrived, because a later leader may have changed the membership.
    private final ArrayDeque<NoOpChange> noOpChanges = new ArrayDeque<>();

    /// The id of the change in progress; null if no caller is waiting for it.
    private @Nullable Long change;

    /// @param stamp a response to a message with this stamp confirms it
    private record NoOpChange(long change, MembershipEntry current, long stamp) {}

    Reconfiguration(CoreState state, LeaderState leaderState) {
        this.state = state;
        this.leaderState = leaderState;
        catchUp = new LearnerCatchUp(state, leaderState);
        leadsSince = state.now();
    }

    /// Whether no change is in progress or waiting.
    boolean isIdle() {
        return change == null && noOpChanges.isEmpty() && isCommitted(state.effectiveMembership());
    }

    void request(Event.MembershipChangeRequested request) {
        var current = state.effectiveMembership();
        var removedLearner = awaitedLearnerRemovedBy(request.what());
        var reason = rejection(request, current, removedLearner);
        if (reason != null) {
            reject(request.change(), reason);
            return;
        }
        switch (outcome(request.what(), current.membership())) {
            case MembershipChange.Impossible(var why) -> reject(request.change(), why);
            case MembershipChange.Target(var target) when target.equals(current.membership()) ->
                    confirm(request.change(), current);
            case MembershipChange.Target(var target) -> {
                if (removedLearner != null) {
                    giveUp(new ChangeRejection.CancelledByRemoval(removedLearner));
                }
                change = request.change();
                prepare(request.what(), target);
            }
        }
    }

    /// An immediate change is impossible if it would have to wait. A new leader has not heard from
    /// all members yet, so it asks the caller to retry instead.
    private MembershipChange.Outcome outcome(MembershipChange what, Membership current) {
        var outcome = what.appliedTo(current);
        if (what instanceof MembershipChange.Immediate
                && outcome instanceof MembershipChange.Target(var target)) {
            var awaited = awaitedLearner(current, target);
            if (awaited != null) {
                return new MembershipChange.Impossible(new ChangeRejection.NotCaughtUp(awaited));
            }
            var missing = missing(target, expectedVoters(target));
            var isNew = state.now() - leadsSince < state.timing().electionMinNanos();
            if (missing != null) {
                return new MembershipChange.Impossible(
                        isNew ? new ChangeRejection.NotReady() : missing);
            }
        }
        return outcome;
    }

    /// What the change to `target` must wait for; null if nothing.
    private @Nullable ChangeRejection missing(Membership target) {
        return target.voterSets().equals(state.membership().voterSets())
                ? null
                : missing(target, target.voters().size());
    }

    /// A joint membership is in force as soon as it is appended. If its new voters could not elect
    /// a leader, there would be none to catch them up.
    private @Nullable ChangeRejection missing(Membership target, int voters) {
        var lagging = catchUp.lagging(target);
        if (!lagging.isEmpty()) {
            return new ChangeRejection.NotCaughtUp(lagging.getFirst());
        }
        var ready = target.voters();
        ready.removeIf(voter -> !counts(voter));
        return ready.size() > voters / 2
                ? null
                : new ChangeRejection.NoMajorityLeft(ready.size(), voters);
    }

    private boolean counts(MemberId voter) {
        return voter.equals(state.self()) ? state.applies() : leaderState.followers().counts(voter);
    }

    /// A promotable learner that must catch up first, because the voters would not outnumber those
    /// learners: etcd's rule of enough started members. Null if there is none. A voter that does
    /// not count can always be removed, so that learners never keep a lost one from being replaced.
    private @Nullable MemberId awaitedLearner(Membership current, Membership target) {
        Set<MemberId> waiting = current.promotable();
        var isWorse =
                !waiting.containsAll(target.promotable())
                        || current.voters().stream()
                                .anyMatch(voter -> !target.isVoter(voter) && counts(voter));
        var awaited = target.promotable().stream().filter(waiting::contains);
        var areTooMany = target.promotable().size() >= target.voters().size();
        return isWorse && areTooMany ? awaited.findFirst().orElse(null) : null;
    }

    /// As in etcd, a change that adds a learner is judged as if that and all promotable ones were
    /// voters already, and unresponsive. A single voter is exempt, because it could never grow
    /// otherwise.
    private int expectedVoters(Membership target) {
        var voters = target.voters().size();
        var current = state.membership();
        var added = new TreeSet<>(target.learners());
        added.removeAll(current.members());
        var isAddition = !added.isEmpty() || !current.promotable().containsAll(target.promotable());
        added.addAll(target.promotable());
        return isAddition && voters > 1 ? voters + added.size() : voters;
    }

    private void confirm(long change, MembershipEntry current) {
        if (noOpChanges.size() >= NO_OP_CHANGES_MAX) {
            reject(change, new ChangeRejection.TooManyNoOpChanges(NO_OP_CHANGES_MAX));
            return;
        }
        noOpChanges.add(new NoOpChange(change, current, leaderState.nextStamp()));
        leaderState.heartbeatNow();
    }

    /// Starts the change if nothing is missing. Otherwise it waits, with new voters as learners.
    private void prepare(MembershipChange what, Membership target) {
        if (missing(target) == null) {
            begin(target);
            return;
        }
        catchUp.await(what);
        var lagging = catchUp.lagging(target);
        lagging.removeAll(state.membership().learners());
        if (!lagging.isEmpty()) {
            configure(state.membership().withLearners(lagging, target.addresses()));
        }
    }

    /// Removing a learner that the current change is waiting for cancels that change. There is no
    /// other way to cancel it if the learner responds but never catches up. Null if `what` removes
    /// no such learner.
    private @Nullable MemberId awaitedLearnerRemovedBy(MembershipChange what) {
        var removed = new TreeSet<MemberId>();
        if (catchUp.wanted() != null
                && addRemovedLearners(what, removed)
                && catchUp.wanted().appliedTo(state.membership())
                        instanceof MembershipChange.Target(var target)) {
            var lagging = catchUp.lagging(target);
            lagging.retainAll(removed);
            return lagging.isEmpty() ? null : lagging.getFirst();
        }
        return null;
    }

    /// Adds the learners that `what` removes. Returns whether there are any.
    private static boolean addRemovedLearners(MembershipChange what, SortedSet<MemberId> removed) {
        switch (what) {
            case MembershipChange.RemoveLearners(var learners) -> removed.addAll(learners);
            case MembershipChange.Immediate(var change) -> addRemovedLearners(change, removed);
            case MembershipChange.Batch(var changes) ->
                    changes.forEach(change -> addRemovedLearners(change, removed));
            default -> {}
        }
        return !removed.isEmpty();
    }

    private @Nullable ChangeRejection rejection(
            Event.MembershipChangeRequested request,
            MembershipEntry current,
            @Nullable MemberId removedLearner) {
        if (leaderState.transfer().to() != null) {
            return new ChangeRejection.Transferring(leaderState.transfer().to());
        }
        if (!leaderState.hasCommittedInTerm()) {
            return new ChangeRejection.NotReady();
        }
        if (!isCommitted(current) || (catchUp.wanted() != null && removedLearner == null)) {
            return new ChangeRejection.InProgress(current.id());
        }
        if (request.expected() != null && !request.expected().equals(current.id())) {
            return new ChangeRejection.MembershipMismatch(current.id());
        }
        return null;
    }

    /// If a change is requested or continues while this is true, the membership is not joint,
    /// because [#onCommit] has already appended the final one.
    private boolean isCommitted(MembershipEntry current) {
        return current.index() <= state.commit();
    }

    private void begin(Membership target) {
        var current = state.membership();
        configure(
                target.voterSets().equals(current.voterSets())
                        ? target
                        : current.jointWith(target));
    }

    private void configure(Membership next) {
        state.configure(next);
        leaderState.followers().onMembershipChanged();
    }

    /// The commit index has advanced to an entry of this term.
    void onCommit() {
        var current = state.effectiveMembership();
        if (!isCommitted(current)) {
            return;
        }
        if (current.membership().isJoint()) {
            configure(current.membership().settled());
            return;
        }
        if (change != null && catchUp.wanted() == null) {
            done(change, current);
            change = null;
        }
        if (!current.membership().isVoter(state.self())) {
            leaderState.transfer().retire();
        }
    }

    /// Advances changes that are waiting.
    void advance() {
        catchUp.onFlush();
        while (!noOpChanges.isEmpty()
                && noOpChanges.getFirst().stamp() <= leaderState.quorumStamp()) {
            var confirmed = noOpChanges.removeFirst();
            done(confirmed.change(), confirmed.current());
        }
        var current = state.effectiveMembership();
        var isIdle = catchUp.wanted() == null && current.membership().promotable().isEmpty();
        if (isIdle || !isCommitted(current) || leaderState.transfer().to() != null) {
            return;
        }
        if (catchUp.wanted() != null) {
            advance(catchUp.wanted(), current.membership());
        } else {
            promote(current.membership());
        }
    }

    private void advance(MembershipChange wanted, Membership current) {
        switch (wanted.appliedTo(current)) {
            case MembershipChange.Impossible(var why) -> giveUp(why);
            case MembershipChange.Target(var target) -> {
                var missing = missing(target);
                if (missing == null) {
                    catchUp.end();
                    begin(target);
                } else if (catchUp.hasTimedOut(catchUp.lagging(target))) {
                    giveUp(missing);
                }
            }
        }
    }

    private void giveUp(ChangeRejection reason) {
        catchUp.end();
        if (change != null) {
            reject(change, reason);
            change = null;
        }
    }

    /// Promotes the promotable learners that have caught up.
    private void promote(Membership current) {
        var ready = catchUp.stable(current.promotable());
        if (!ready.isEmpty()
                && new MembershipChange.Promote(ready).appliedTo(current)
                        instanceof MembershipChange.Target(var target)) {
            begin(target);
        }
    }

    private void done(long change, MembershipEntry reached) {
        state.outbox().emit(new Effect.ChangeDone(change, reached.id(), reached.membership()));
    }

    private void reject(long change, ChangeRejection reason) {
        state.outbox().emit(new Effect.RejectChange(change, reason));
    }

    /// This member steps down. The next leader continues the change.
    void leave() {
        noOpChanges.forEach(
                pending -> reject(pending.change(), new ChangeRejection.LeadershipLost()));
        if (change != null) {
            reject(change, new ChangeRejection.LeadershipLost());
        }
    }
}
