package io.balsa.raft.core;

/// Elections: pre-votes, votes and terms (§5.2, §5.4.1, Raft thesis §9.6).
final class Election {
    private final CoreState state;

    Election(CoreState state) {
        this.state = state;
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

    void onTimePassed() {
        switch (state.roleState()) {
            case FollowerState followerState when followerState.isTimeToCampaign(state.now()) ->
                    onElectionTimeout();
            case CandidateState candidateState when candidateState.isTimeToRetry(state.now()) ->
                    onElectionTimeout();
            case LeaderState leaderState when leaderState.mustStepDown() -> stepDown();
            case FollowerState _, CandidateState _, LeaderState _ -> {}
        }
    }

    /// There has been no leader for long. Members that may not campaign send the same question,
    /// because they may have been removed, and others can tell them. This is the only way for
    /// learners to find out. They do not go on to an election.
    private void onElectionTimeout() {
        if (state.campaignPolicy().campaignsAutomatically()) {
            campaign();
            return;
        }
        var later = state.now() + state.campaignPolicy().electionTimeout();
        if (state.roleState() instanceof FollowerState followerState) {
            followerState.postponeCampaign(later);
        } else {
            state.become(FollowerState.leaderless(later, FollowerState.NOT_STICKY));
        }
        if (state.campaignPolicy().membershipStatus() != MembershipStatus.REMOVED) {
            sendToVoters(preVoteRequest());
        }
    }

    /// Asks the others for pre-votes.
    private void campaign() {
        var retryAt = state.now() + state.campaignPolicy().electionTimeout();
        var candidateState = new CandidateState(true, retryAt);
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

    /// Somebody asks this member to campaign now. It does, if it may lead and is not leading
    /// already. With lease reads, it refuses while it is loyal to a leader.
    void onRequested(boolean preVote) {
        if (!mayCampaign() || (state.config().options().hasLease() && hasLiveLeader())) {
            return;
        }
        if (preVote) {
            campaign();
        } else {
            startElection(false);
        }
    }

    /// The leader asks this member to take over, so no pre-votes are needed (Raft thesis §3.10).
    void takeOver() {
        if (mayCampaign()) {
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

    /// A candidate's own vote counts only when it is on disk, like every other vote.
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
    }

    /// Only a candidate enters the later term in an answer. A learner that did would carry the term
    /// to the leader and depose it.
    void onPreVote(MemberId voter, Message.PreVote response) {
        if (!(state.roleState() instanceof CandidateState candidateState)) {
            return;
        }
        if (!response.granted() && response.term() > state.term()) {
            observeTerm(response.term());
        } else if (candidateState.isPreVote()) {
            if (response.granted() && response.term() == state.term() + 1) {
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

    /// An unproven candidate may have had this member's vote in this term before it forgot, with
    /// another log. So it gets no second one.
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

    /// Is a log that ends with `lastEntry` at least as complete as this one (§5.4.1)? If this one
    /// was damaged, it counts as it was before.
    private boolean isUpToDate(EntryId lastEntry) {
        var lost = state.ballot().lost();
        return lastEntry.compareTo(state.log().lastEntry()) >= 0
                && (lost == null || lastEntry.compareTo(lost) >= 0);
    }

    /// Does this term have another leader? A vote would be useless then. And it would be harmful if
    /// the leader's voters had lost their disks, and with them their votes.
    private boolean hasAnotherLeader(MemberId candidate) {
        return state.roleState() instanceof FollowerState followerState
                && followerState.leader() != null
                && !followerState.leader().equals(candidate);
    }

    /// This member learns that it was removed. It never campaigns again, and its open questions are
    /// not answered any more. A leader finds out when the entry that removes it is committed.
    void onRemoved() {
        switch (state.roleState()) {
            case LeaderState _ -> {}
            case FollowerState followerState -> {
                state.campaignPolicy().learnRemoval();
                if (followerState.reads() != null) {
                    followerState.reads().rejectAll();
                }
            }
            case CandidateState _ -> {
                state.campaignPolicy().learnRemoval();
                stepDown();
            }
        }
    }

    private boolean hasLiveLeader() {
        return state.roleState().hasLiveLeader(state.now());
    }

    /// Must a member enter the later term of this message? Not for a pre-vote, because its sender
    /// has not entered that term yet; and not for a request for votes before the check of loyalty.
    static boolean advancesTerm(Message message) {
        return switch (message) {
            case Message.RequestPreVote _,
                    Message.PreVote _,
                    Message.RequestVote _,
                    Message.Removed _ ->
                    false;
            case Message.Vote _,
                    Message.AppendEntries _,
                    Message.Appended _,
                    Message.Conflict _,
                    Message.Heartbeat _,
                    Message.HeartbeatResponse _,
                    Message.CommitNotice _,
                    Message.RequestReadIndex _,
                    Message.ReadIndex _,
                    Message.TimeoutNow _,
                    Message.Isolate _,
                    Message.Isolated _,
                    Message.Readmit _,
                    Message.Proven _ ->
                    true;
        };
    }

    /// Another member has a later term. This member enters it as a follower (Figure 2, "all
    /// servers").
    void observeTerm(long term) {
        state.vote(term, null);
        stepDown();
    }

    /// Gives up the present role, and waits for a leader.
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
