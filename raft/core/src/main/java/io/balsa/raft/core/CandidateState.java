package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.SortedSet;
import java.util.TreeSet;

/// A candidate, which collects votes or, in the round before, pre-votes.
final class CandidateState implements RoleState {
    private final boolean isPreVote;
    private final SortedSet<MemberId> supporters = new TreeSet<>();
    private final SortedSet<MemberId> provenSupporters = new TreeSet<>();
    private long retryAt;
    private boolean isBehind;
    private boolean awaitsShorterLog;

    CandidateState(boolean isPreVote, long retryAt) {
        this.isPreVote = isPreVote;
        this.retryAt = retryAt;
    }

    boolean isPreVote() {
        return isPreVote;
    }

    /// While this is set, it does not win. See [CampaignPolicy#isLastResort].
    void setAwaitsShorterLog(boolean awaits) {
        awaitsShorterLog = awaits;
    }

    void addSupporter(MemberId voter, boolean isUnproven) {
        supporters.add(voter);
        if (!isUnproven) {
            provenSupporters.add(voter);
        }
    }

    /// Winning takes a majority of proven voters, or all voters. As long as at most a minority has
    /// lost its disk, either set includes a holder of every committed entry, which rejects a
    /// candidate that lacks it.
    boolean isWon(Membership membership) {
        return !awaitsShorterLog
                && (membership.isQuorum(provenSupporters)
                        || (!membership.isEmpty() && supporters.containsAll(membership.voters())));
    }

    /// A voter has a longer log and should go first. This delays the next campaign once.
    void fallBehind(long penalty) {
        if (!isBehind) {
            isBehind = true;
            retryAt += penalty;
        }
    }

    boolean isTimeToRetry(long now) {
        return now >= retryAt;
    }

    @Override
    public Role role() {
        return isPreVote ? new Role.PreCandidate() : new Role.Candidate();
    }

    @Override
    public @Nullable MemberId leader() {
        return null;
    }

    @Override
    public boolean hasLiveLeader(long now) {
        return false;
    }

    @Override
    public long deadline() {
        return retryAt;
    }

    @Override
    public void leave() {}
}
