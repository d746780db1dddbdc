package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;

import org.jspecify.annotations.Nullable;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Catches up future voters as learners first. Otherwise commits and elections could stall until
/// they have the log (Raft thesis §4.2.1).
final class LearnerCatchUp {
    /// The change is abandoned after this many maximum election timeouts without a response from a
    /// future voter.
    private static final int SILENT_ELECTIONS_MAX = 10;

    private static final long NOT_YET = Long.MAX_VALUE;

    private final CoreState state;
    private final LeaderState leaderState;

    /// The change that waits for learners; null if none does.
    private @Nullable MembershipChange wanted;

    /// Since when each promotable learner has been ready without interruption.
    private final SortedMap<MemberId, Long> readySince = new TreeMap<>();

    private final long firstIndexOfTerm;
    private long committedStamp = NOT_YET;
    private long giveUpAt;

    /// Created when a leader has appended its first entry.
    LearnerCatchUp(CoreState state, LeaderState leaderState) {
        this.state = state;
        this.leaderState = leaderState;
        firstIndexOfTerm = state.log().lastIndex();
    }

    /// The change to continue with; null if none waits.
    @Nullable MembershipChange wanted() {
        return wanted;
    }

    void await(MembershipChange wanted) {
        this.wanted = wanted;
        resetTimeout();
    }

    /// Called before messages are sent. Records the first stamp that tells followers that an entry
    /// of this term is committed.
    void onFlush() {
        if (committedStamp == NOT_YET && leaderState.hasCommittedInTerm()) {
            committedStamp = leaderState.nextStamp();
        }
    }

    void end() {
        wanted = null;
    }

    private void resetTimeout() {
        giveUpAt = state.now() + SILENT_ELECTIONS_MAX * state.timing().electionMaxNanos();
    }

    /// The members that would become voters with `target` and have not caught up.
    SortedSet<MemberId> lagging(Membership target) {
        var lagging = target.voters();
        lagging.removeIf(member -> state.membership().isVoter(member) || isReady(member));
        return lagging;
    }

    /// Whether a learner is nearly caught up, and healthy. It must also know what was committed
    /// when this term began, because its votes do not count before that.
    boolean isReady(MemberId learner) {
        var follower = leaderState.followers().of(learner);
        var lag = state.config().options().promotionLagEntriesMax();
        return follower != null
                && follower.isReplicating()
                && !follower.isUnproven()
                && follower.matched() >= state.log().lastIndex() - lag
                && follower.matched() >= firstIndexOfTerm
                && follower.acknowledgedStamp() >= committedStamp
                && leaderState.followers().isHealthy(learner);
    }

    /// The promotable learners that have been ready and willing for the promotion delay. Call it
    /// regularly: it notices an interruption only while that lasts.
    SortedSet<MemberId> stable(SortedSet<MemberId> promotable) {
        var ready = new TreeSet<>(promotable);
        ready.removeIf(learner ->
                !isReady(learner)
                        || !leaderState.followers().readiness(learner).acceptsPromotion());
        readySince.keySet().retainAll(ready);
        var since = state.now() - state.config().options().promotionDelayNanos();
        ready.removeIf(
                learner -> readySince.computeIfAbsent(learner, unused -> state.now()) > since);
        return ready;
    }

    /// Whether the change has waited too long. The time does not run while learners catch up.
    boolean hasTimedOut(SortedSet<MemberId> lagging) {
        if (!lagging.isEmpty()
                && lagging.stream().allMatch(leaderState.followers()::isRecentlyActive)) {
            resetTimeout();
        }
        return state.now() >= giveUpAt;
    }
}
