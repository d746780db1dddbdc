package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

/// A follower, with or without a known leader.
final class FollowerState implements RoleState {
    /// A `stickyUntil` that is always in the past.
    static final long NOT_STICKY = Long.MIN_VALUE;

    private final @Nullable MemberId leader;
    private final @Nullable FollowerReads reads;

    /// The messages with entries for which the leader has no response yet.
    private final PendingBytes unreported = new PendingBytes();

    private long campaignAt;
    private long stickyUntil;
    private long matched;
    private boolean mayLeaderHoldLease = true;

    private FollowerState(@Nullable MemberId leader, @Nullable FollowerReads reads) {
        this.leader = leader;
        this.reads = reads;
    }

    /// The state before the member is started.
    static FollowerState unstarted() {
        return leaderless(Long.MAX_VALUE, NOT_STICKY);
    }

    /// Waits for a leader, and campaigns if there is none by `campaignAt`. Until `stickyUntil`, the
    /// member assumes that a leader of an earlier term, or from before its restart, is still alive.
    static FollowerState leaderless(long campaignAt, long stickyUntil) {
        var waiting = new FollowerState(null, null);
        waiting.campaignAt = campaignAt;
        waiting.stickyUntil = stickyUntil;
        return waiting;
    }

    static FollowerState of(MemberId leader, CoreState state) {
        var followerState = new FollowerState(leader, new FollowerReads(state, leader));
        followerState.onLeaderContact(state);
        return followerState;
    }

    @Override
    public @Nullable MemberId leader() {
        return leader;
    }

    @Nullable FollowerReads reads() {
        return reads;
    }

    /// The log is known to agree with the leader's up to this index.
    long matched() {
        return matched;
    }

    void match(long index) {
        matched = Math.max(matched, index);
    }

    PendingBytes unreported() {
        return unreported;
    }

    /// Resets the election timer after a message from the leader.
    void onLeaderContact(CoreState state) {
        state.recordLeaderContact(state.now());
        stickyUntil = state.now() + state.timing().electionMinNanos();
        campaignAt = state.now() + state.campaignPolicy().electionTimeout();
    }

    /// Whether the leader may rely on this member's stickiness. True until a heartbeat denies it.
    boolean mayLeaderHoldLease() {
        return mayLeaderHoldLease;
    }

    void onHeartbeat(Message.Heartbeat heartbeat) {
        mayLeaderHoldLease = heartbeat.lease();
    }

    /// Leader stickiness: a member that has recently heard from its leader grants no votes to
    /// others (Raft thesis §4.2.3).
    @Override
    public boolean hasLiveLeader(long now) {
        return now < stickyUntil;
    }

    boolean isTimeToCampaign(long now) {
        return now >= campaignAt;
    }

    long stickyUntil() {
        return stickyUntil;
    }

    long campaignAt() {
        return campaignAt;
    }

    void postponeCampaign(long campaignAt) {
        this.campaignAt = campaignAt;
    }

    @Override
    public Role role() {
        return new Role.Follower(leader);
    }

    @Override
    public long deadline() {
        return reads == null ? campaignAt : Math.min(campaignAt, reads.deadline());
    }

    @Override
    public void leave() {
        if (reads != null) {
            reads.rejectAll();
        }
    }
}
