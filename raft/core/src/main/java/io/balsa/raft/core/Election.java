package io.balsa.raft.core;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;

/// Elections: pre-votes, votes and terms (§5.2, §5.4.1, Raft thesis §9.6).
final class Election {
    private final CoreState state;
    private final Failover failover;

    Election(CoreState state) {
        this.state = state;
        failover = new Failover(state);
    }

    /// Starts as a follower. No member starts as a leader.
    void start() {
        var isNew = state.ballot().equals(Ballot.NONE);
        var stickyUntil =
                isNew ? FollowerState.NOT_STICKY : state.now() + state.timing().electionMinNanos();
        state.become(
                FollowerState.leaderless(
                        state.now() + state.campaignPolicy().electionTimeout(), stickyUntil));
    }

    /// The time of the next timeout in this member's role, or of its next pre-vote in a failover.
    long deadline() {
        return Math.min(state.roleState().deadline(), failover.deadline());
    }

    /// A follower that has lost all connections to its leader acts as if its election timeout had
    /// expired. If the leader is alive, the members that still hear it reject the pre-vote.
    ///
    /// That does not prove that the leader has stopped, so if it may hold a lease, leader
    /// stickiness runs its full course (docs/internals/lease-reads.md).
    void onDisconnected(MemberId member) {
        if (state.roleState() instanceof FollowerState followerState
                && member.equals(followerState.leader())) {
            var stickyUntil =
                    followerState.mayLeaderHoldLease()
                            ? followerState.stickyUntil()
                            : FollowerState.NOT_STICKY;
            var start = Math.max(state.now(), stickyUntil);
            var timeoutAt = start + state.campaignPolicy().electionTimeout();
            state.become(FollowerState.leaderless(timeoutAt, stickyUntil));
            failover.begin(start);
        }
    }

    void onTimePassed() {
        if (state.now() >= failover.deadline()) {
            onFailoverTurn();
        }
        switch (state.roleState()) {
            case FollowerState followerState when followerState.isTimeToCampaign(state.now()) ->
                    onElectionTimeout();
            case CandidateState candidateState when candidateState.isTimeToRetry(state.now()) ->
                    onElectionTimeout();
            case LeaderState leaderState when leaderState.mustStepDown() -> stepDown();
            case FollowerState unused -> {}
            case CandidateState unused -> {}
            case LeaderState unused -> {}
        }
    }

    private void onFailoverTurn() {
        failover.postpone();
        var policy = state.campaignPolicy();
        var hasTurn = !policy.isLastResort() || failover.hasMovedUp();
        if (policy.campaignsAutomatically() && hasTurn && !hasLiveLeader()) {
            campaign(policy.isLastResort());
        }
    }

    /// The election timeout has expired. Members that may not campaign also send a pre-vote
    /// request, because they may have been removed and the response tells them; learners have no
    /// other way to find out. They never proceed to an election.
    private void onElectionTimeout() {
        if (state.campaignPolicy().campaignsAutomatically()) {
            campaign(state.campaignPolicy().isLastResort());
            return;
        }
        var later = state.now() + state.campaignPolicy().electionTimeout();
        if (state.roleState() instanceof FollowerState followerState
                && state.campaignPolicy().hasRequiredEntry(state.log().lastEntry())) {
            followerState.postponeCampaign(later);
        } else {
            state.become(FollowerState.leaderless(later, FollowerState.NOT_STICKY));
        }
        if (state.campaignPolicy().membershipStatus() != MembershipStatus.REMOVED) {
            sendToVoters(preVoteRequest());
        }
    }

    /// Requests pre-votes from the other voters.
    ///
    /// @param isLastResort whether to proceed only if one that grants it has a shorter log
    private void campaign(boolean isLastResort) {
        var retryAt = state.now() + state.campaignPolicy().electionTimeout();
        var candidateState = new CandidateState(true, retryAt);
        candidateState.setAwaitsShorterLog(isLastResort && state.membership().voters().size() > 1);
        candidateState.addSupporter(state.self(), state.ballot().unproven());
        state.become(candidateState);
        if (candidateState.isWon(state.membership())) {
            startElection(false);
            return;
        }
        sendToVoters(preVoteRequest());
    }

    private Message preVoteRequest() {
        return new Message.RequestPreVote(state.term() + 1, state.log().lastEntry());
    }

    /// Campaigns on request, if this member is eligible and not already the leader. With lease
    /// reads, the request is ignored while it has a live leader.
    void onRequested(boolean preVote) {
        if (!mayCampaign() || (state.config().options().hasLease() && hasLiveLeader())) {
            return;
        }
        if (preVote) {
            campaign(false);
        } else {
            startElection(false);
        }
    }

    /// A new group needs no election timeout. A member with priority 0 lets the others go first, in
    /// case they bootstrap too.
    void onBootstrapped() {
        if (!state.campaignPolicy().isLastResort() || state.membership().voters().size() == 1) {
            onRequested(true);
        }
    }

    /// Handles TimeoutNow: a leadership transfer skips the pre-vote (Raft thesis §3.10).
    void takeOver() {
        if (mayCampaign()) {
            startElection(true);
        }
    }

    /// The leader gives up its lease with its role, so the voters need not wait for that.
    void renewTerm() {
        if (state.roleState() instanceof LeaderState leaderState
                && leaderState.transfer().to() == null
                && leaderState.changes().isIdle()
                && state.campaignPolicy().campaignsAutomatically()) {
            startElection(true);
        }
    }

    private boolean mayCampaign() {
        return !(state.roleState() instanceof LeaderState) && state.campaignPolicy().isEligible();
    }

    private void startElection(boolean transfer) {
        state.vote(state.term() + 1, state.self());
        state.become(
                new CandidateState(false, state.now() + state.campaignPolicy().electionTimeout()));
        sendToVoters(
                new Message.RequestVote(
                        state.term(), state.log().lastEntry(), transfer, state.unprovenId()));
    }

    private void sendToVoters(Message request) {
        for (var voter : state.membership().voters()) {
            if (!voter.equals(state.self())) {
                state.outbox().send(voter, request);
            }
        }
    }

    /// A candidate's own vote, like any other, counts only once it is durable.
    void onPersisted() {
        if (state.roleState() instanceof CandidateState candidateState
                && !candidateState.isPreVote()
                && state.durability().ballot().equals(state.ballot())) {
            support(candidateState, state.self(), state.ballot().unproven());
        }
    }

    void onRequestPreVote(MemberId candidate, Message.RequestPreVote request) {
        var granted =
                request.term() > state.term()
                        && !hasLiveLeader()
                        && state.canWrite()
                        && isUpToDate(request.lastEntry());
        var term = granted ? request.term() : state.term();
        state.outbox()
                .send(
                        candidate,
                        new Message.PreVote(
                                term, granted, state.ballot().unproven(), state.log().lastEntry()));
        if (failover.isInProgress()) {
            takeTurns(candidate, request, granted);
        }
    }

    /// In a failover, a member makes way for the candidate that it supports, and follows at once on
    /// one that it rejects for its log.
    private void takeTurns(MemberId candidate, Message.RequestPreVote request, boolean granted) {
        var goesFirst =
                state.roleState() instanceof CandidateState
                        && failover.precedes(candidate, request.lastEntry());
        if (granted && !goesFirst) {
            stepDown();
            failover.postpone();
        } else if (!hasLiveLeader() && state.log().lastEntry().compareTo(request.lastEntry()) > 0) {
            failover.moveUp();
        }
    }

    /// Only a candidate adopts a higher term from a response. A learner that did would propagate
    /// the term to the leader and depose it.
    void onPreVote(MemberId voter, Message.PreVote response) {
        if (!(state.roleState() instanceof CandidateState candidateState)) {
            return;
        }
        if (!response.granted() && response.term() > state.term()) {
            observeTerm(response.term());
        } else if (candidateState.isPreVote()) {
            if (response.granted() && response.term() == state.term() + 1) {
                if (response.lastEntry().compareTo(state.log().lastEntry()) < 0) {
                    candidateState.setAwaitsShorterLog(false);
                }
                support(candidateState, voter, response.unproven());
            } else if (!response.granted()) {
                considerLongerLog(candidateState, response.lastEntry());
            }
        }
    }

    void onRequestVote(MemberId candidate, Message.RequestVote request) {
        if (request.term() < state.term()) {
            sendVote(candidate, false, request.unprovenId());
            return;
        }
        if (request.term() > state.term()) {
            if (hasLiveLeader() && !request.transfer()) {
                return;
            }
            observeTerm(request.term());
        }
        var granted =
                canVoteFor(candidate, request.unprovenId())
                        && !hasAnotherLeader(candidate)
                        && state.canWrite()
                        && isUpToDate(request.lastEntry());
        if (granted) {
            state.vote(state.term(), candidate);
            if (state.roleState() instanceof FollowerState followerState) {
                followerState.postponeCampaign(
                        state.now() + state.campaignPolicy().electionTimeout());
            }
        }
        sendVote(candidate, granted, request.unprovenId());
    }

    /// An unproven candidate may have received this member's vote in this term, with a different
    /// log, before it lost its state. So it is not granted the vote a second time.
    private boolean canVoteFor(MemberId candidate, long unprovenId) {
        return unprovenId == Message.NO_UNPROVEN_ID
                ? state.ballot().canVoteFor(candidate)
                : state.ballot().votedFor() == null;
    }

    private void sendVote(MemberId candidate, boolean granted, long unprovenId) {
        state.outbox()
                .send(
                        candidate,
                        new Message.Vote(
                                state.term(),
                                granted,
                                state.ballot().unproven(),
                                state.log().lastEntry(),
                                unprovenId));
    }

    void onVote(MemberId voter, Message.Vote response) {
        if (state.roleState() instanceof CandidateState candidateState
                && !candidateState.isPreVote()
                && response.unprovenId() == state.unprovenId()) {
            if (response.granted()) {
                support(candidateState, voter, response.unproven());
            } else {
                considerLongerLog(candidateState, response.lastEntry());
            }
        }
    }

    private void support(CandidateState candidateState, MemberId voter, boolean isUnproven) {
        candidateState.addSupporter(voter, isUnproven);
        if (!candidateState.isWon(state.membership())) {
            return;
        }
        if (candidateState.isPreVote()) {
            startElection(false);
        } else if (state.durability().ballot().equals(state.ballot())) {
            state.become(new LeaderState(state));
        }
    }

    private void considerLongerLog(CandidateState candidateState, EntryId theirs) {
        if (theirs.compareTo(state.log().lastEntry()) > 0) {
            candidateState.fallBehind(state.timing().electionMaxNanos());
        }
    }

    /// Whether a log that ends with `lastEntry` is at least as up to date as this one (§5.4.1). If
    /// this log was corrupted, its last entry before the corruption counts.
    private boolean isUpToDate(EntryId lastEntry) {
        var lost = state.ballot().lost();
        return lastEntry.compareTo(state.log().lastEntry()) >= 0
                && state.campaignPolicy().hasRequiredEntry(lastEntry)
                && (lost == null || lastEntry.compareTo(lost) >= 0);
    }

    /// Whether this term already has another leader. A vote would then be useless, and unsafe if
    /// the leader's voters had lost their disks, and their votes with them.
    private boolean hasAnotherLeader(MemberId candidate) {
        return state.roleState() instanceof FollowerState followerState
                && followerState.leader() != null
                && !followerState.leader().equals(candidate);
    }

    /// This member learns that it was removed. It never campaigns again, and rejects its pending
    /// reads. A leader finds out when the entry that removes it is committed.
    void onRemoved() {
        switch (state.roleState()) {
            case LeaderState unused -> {}
            case FollowerState followerState -> {
                state.campaignPolicy().learnRemoval();
                if (followerState.reads() != null) {
                    followerState.reads().rejectAll();
                }
            }
            case CandidateState unused -> {
                state.campaignPolicy().learnRemoval();
                stepDown();
            }
        }
    }

    private boolean hasLiveLeader() {
        return state.roleState().hasLiveLeader(state.now());
    }

    /// Whether a higher term in this message must be adopted. Not for a pre-vote, whose sender has
    /// not entered that term yet, nor for a vote request before the leader stickiness check.
    static boolean advancesTerm(Message message) {
        return switch (message) {
            case Message.RequestPreVote unused -> false;
            case Message.PreVote unused -> false;
            case Message.RequestVote unused -> false;
            case Message.Removed unused -> false;
            case Message.Vote unused -> true;
            case Message.AppendEntries unused -> true;
            case Message.Appended unused -> true;
            case Message.Buffered unused -> true;
            case Message.Conflict unused -> true;
            case Message.Heartbeat unused -> true;
            case Message.HeartbeatResponse unused -> true;
            case Message.CommitNotice unused -> true;
            case Message.RequestReadIndex unused -> true;
            case Message.ReadIndex unused -> true;
            case Message.TimeoutNow unused -> true;
            case Message.Isolate unused -> true;
            case Message.Isolated unused -> true;
            case Message.Readmit unused -> true;
            case Message.Proven unused -> true;
        };
    }

    /// Adopts a higher term and becomes a follower (Figure 2, "all servers").
    void observeTerm(long term) {
        state.vote(term, null);
        stepDown();
    }

    /// Leaves the current role, and waits for a leader.
    void stepDown() {
        state.become(
                state.roleState() instanceof FollowerState followerState
                        ? FollowerState.leaderless(
                                followerState.campaignAt(), followerState.stickyUntil())
                        : FollowerState.leaderless(
                                state.now() + state.campaignPolicy().electionTimeout(),
                                FollowerState.NOT_STICKY));
    }
}
