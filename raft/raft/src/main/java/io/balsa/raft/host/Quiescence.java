package io.balsa.raft.host;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Switches;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.limit.Permits;

import org.jspecify.annotations.Nullable;

/// The timers of a member whose host pings the others. The liveness of hosts takes the place of
/// most heartbeats, and of all of them while the group is idle. Runs on the event loop only.
///
/// **Protocol.** A leader that has been idle for [Linger#quietNanos], and whose followers on live
/// hosts have its whole log, sends them [PeerMessage.Quiesce] and becomes *quiescent*. A follower
/// that is in the same state becomes quiescent too; any other responds with [PeerMessage.Wake].
/// Every request and every message with news wakes a member. A follower also wakes when its
/// leader's host fails or restarts, or the leader sends [PeerMessage.Resign]; a leader when a
/// follower's host returns, or when too few are left for a quorum.
///
/// **Safety.** The core does not know of all this. This class only delays its timer and its
/// requests, drops messages, switches and requests heartbeats, and reports [Event.Disconnected],
/// all of which the core tolerates at any time. Its clock keeps running, so to the core a quiescent
/// member is a paused process: its lease has expired when it wakes, and a read waits for a quorum.
/// Nothing that a host says about liveness counts as a response. See docs/internals/quiescence.md.
///
/// **Timeouts.** Silence from a live host usually means that the group was quiescent, or that the
/// host is busy with other groups. An election would only add to its load. So members give each
/// other several election timeouts while their hosts are live, and none when a host fails.
///
/// **Pacing.** When a host starts or fails, thousands of groups need an election. If all began at
/// once, their messages would queue for longer than the election timeout, and none would finish. So
/// a member without a leader campaigns only with a permit, and only if a quorum of hosts is live.
/// One whose campaigns keep failing waits in a separate, slower queue, where it delays no failover.
final class Quiescence {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long LONG_AGO = Long.MIN_VALUE;

    /// How long members on live hosts may be silent, in maximum election timeouts.
    private static final int SILENT_ELECTIONS_MAX = 3;

    /// After this many failed campaigns in a row, a member needs a [ReplicaDriver#retryPermit].
    private static final int FAILED_CAMPAIGNS_MAX = 3;

    private final MemberId self;
    private final Timing timing;
    private final ReplicaDriver driver;
    private final Linger linger;
    private final Raft raft;
    private final NodeDriver.Controls loop;

    private Liveness liveness;
    private boolean isQuiescent;
    private boolean wasQuiescent;
    private boolean sendsHeartbeats = true;

    /// The term that this member led at the end of the last iteration; 0 for none.
    private long ledTerm;

    /// When the group last had work.
    private long activeAt;

    /// A follower may have lost its state before this time, so earlier responses say nothing.
    private long confirmAfter;

    /// When this member last woke or became the leader. Silence before that does not count.
    private long awakeSince = LONG_AGO;

    private long heartbeatAt = LONG_AGO;
    private long remindedAt = LONG_AGO;

    /// The core's timer is overdue, and is not looked at again before this time.
    private long postponedUntil = LONG_AGO;

    /// A quiescent leader has to contact a host that has returned.
    private boolean mustContactFollowers;

    /// Whether the core's timer is due, but the member may not campaign yet.
    private boolean isElectionDelayed;

    /// Since when the member has used its permit; [#NEVER] if it has none.
    private long permittedAt = NEVER;

    /// Selects the permit, so it changes only while none is held or requested.
    private long failedCampaigns;

    /// The leader's request in this iteration, unless an event has overtaken it.
    private PeerMessage.@Nullable Quiesce requested;

    Quiescence(RaftSetup<?> setup, ReplicaDriver driver, Linger linger, NodeDriver.Controls loop) {
        self = setup.member();
        timing = setup.timing();
        this.driver = driver;
        this.linger = linger;
        this.loop = loop;
        raft = loop.core();
        liveness = driver.liveness();
        activeAt = setup.environment().runtime().now();
        confirmAfter = activeAt;
    }

    boolean isQuiescent() {
        return isQuiescent;
    }

    /// Takes the heartbeats over from the core.
    void start() {
        loop.step(new Event.SwitchesSet(Switches.ON));
    }

    // ---- Waking ----

    /// Reacts to hosts that have failed or returned. Call it before the messages of an iteration.
    @SuppressWarnings("ReferenceEquality") // Each change has a new instance.
    void pollLiveness(long now) {
        var before = liveness;
        liveness = driver.liveness();
        if (liveness != before) {
            onLivenessChanged(before, now);
        }
        if (mustContactFollowers && acquirePermit(now)) {
            wake(now);
            heartbeatAt = LONG_AGO;
        }
    }

    private void onLivenessChanged(Liveness before, long now) {
        var leader = raft.leader();
        confirmAfter = now;
        if (!isLeader()) {
            if (leader != null
                    && before.isLive(leader)
                    && before.session(leader) != liveness.session(leader)) {
                loop.step(new Event.Disconnected(leader));
            }
        } else if (!isQuorumLive()) {
            wake(now);
        } else if (isQuiescent) {
            for (var member : raft.membership().members()) {
                mustContactFollowers |=
                        liveness.isLive(member)
                                && liveness.session(member) != before.session(member);
            }
        }
    }

    /// Handles a message of this protocol.
    void receive(MemberId from, PeerMessage.Activity message, long now) {
        var isFromLeader = from.equals(raft.leader());
        switch (message) {
            case PeerMessage.Quiesce request when isFromLeader && request.term() == raft.term() -> {
                var commit = new Message.CommitNotice(request.term(), request.lastIndex());
                loop.step(new Event.Received(from, commit));
                requested = request;
            }
            case PeerMessage.Quiesce unused -> loop.send(from, new PeerMessage.Wake());
            case PeerMessage.Wake unused when isLeader() -> {
                wake(now);
                confirmAfter = now;
            }
            case PeerMessage.Wake unused -> loop.send(from, new PeerMessage.Resign());
            case PeerMessage.Resign unused when isFromLeader ->
                    loop.step(new Event.Disconnected(from));
            case PeerMessage.Resign unused -> {}
        }
    }

    /// What the core must process for `event`; null for nothing. Wakes the member if necessary.
    @Nullable Event filter(Event event, long now) {
        if (isQuiescent && !isNews(event)) {
            return null;
        }
        if (isQuiescent || !isRoutine(event)) {
            wake(now);
        }
        return switch (event) {
            case Event.SwitchesSet(var switches) -> {
                sendsHeartbeats = switches.heartbeat();
                yield new Event.SwitchesSet(
                        new Switches(switches.elect(), false, switches.promote()));
            }
            case Event.Received(var from, Message.RequestPreVote unused) -> {
                confirmAfter = now;
                yield isDisruptive(from, now) ? null : event;
            }
            default -> event;
        };
    }

    /// Whether `event` occurs in an idle group too, or only confirms a commit.
    private boolean isRoutine(Event event) {
        if (event instanceof Event.Received(var unused, Message.Appended appended)) {
            return isLeader() && appended.matched() == raft.commitIndex();
        }
        return event instanceof Event.TimePassed
                || event instanceof Event.HeartbeatRequested
                || event instanceof Event.Unreachable
                || event
                        instanceof
                        Event.Received(var unusedFrom, Message.HeartbeatResponse ignored);
    }

    /// The last messages of a group may arrive after it has become quiescent.
    private boolean isNews(Event event) {
        return switch (event) {
            case Event.Received(var unused, Message.HeartbeatResponse response) ->
                    response.term() != raft.term() || response.matched() != raft.commitIndex();
            case Event.Received(var unused, Message.CommitNotice notice) ->
                    notice.term() != raft.term() || notice.commit() > raft.commitIndex();
            default -> !(event instanceof Event.Unreachable);
        };
    }

    /// The core's leader stickiness has expired during the sleep, although the leader is probably
    /// alive. The same pre-vote has woken the leader.
    private boolean isDisruptive(MemberId candidate, long now) {
        var leader = raft.leader();
        return now < awakeSince + timing.electionMinNanos()
                && leader != null
                && !isLeader()
                && !candidate.equals(leader);
    }

    /// Ends quiescence, or postpones it.
    private void wake(long now) {
        activeAt = now;
        requested = null;
        if (isQuiescent) {
            isQuiescent = false;
            mustContactFollowers = false;
            awakeSince = now;
            confirmAfter = now;
            heartbeatAt = now;
        }
    }

    /// Wakes the member for a membership change. Returns whether that has to wait, because it
    /// depends on which followers are responsive, and this leader does not know that yet.
    boolean defersChange(long now) {
        if (isQuiescent) {
            wake(now);
            heartbeatAt = LONG_AGO;
        }
        return isLeader()
                && now < awakeSince + timing.heartbeatNanos()
                && !raft.followers().entrySet().stream()
                        .allMatch(follower ->
                                !liveness.isLive(follower.getKey())
                                        || follower.getValue().heardAt() >= awakeSince);
    }

    // ---- Timers ----

    /// Passes what is due at time `now` to the core, after all messages were processed.
    void pollTimers(long now) {
        noteLeadership(now);
        isElectionDelayed = false;
        if (isLeader() && !isQuiescent && now - activeAt >= linger.quietNanos()) {
            isQuiescent = isSettled() && quiesceFollowers();
        }
        if (isQuiescent) {
            return;
        }
        if (now >= nextHeartbeat()) {
            heartbeatAt = now;
            loop.step(new Event.HeartbeatRequested());
        }
        if (now >= coreDeadline()) {
            onCoreDeadline(now);
        }
    }

    /// While the group has work, entries and their acknowledgements do most of what heartbeats do.
    private long nextHeartbeat() {
        if (!isLeader() || !sendsHeartbeats) {
            return NEVER;
        }
        var whenQuiet = Math.max(heartbeatAt, activeAt) + linger.quietNanos();
        var interval = Math.max(timing.heartbeatNanos(), timing.electionMinNanos() / 2);
        return Math.min(whenQuiet, heartbeatAt + interval);
    }

    private long coreDeadline() {
        return raft.leader() == null ? raft.deadline() : Math.max(raft.deadline(), postponedUntil);
    }

    private void onCoreDeadline(long now) {
        var leader = raft.leader();
        if (leader == null) {
            isElectionDelayed = !isQuorumLive() || !acquirePermit(now);
            if (!isElectionDelayed) {
                loop.step(new Event.TimePassed());
            }
        } else if (!toleratesSilence(leader, now)) {
            loop.step(new Event.TimePassed());
        } else if (isLeader()) {
            postponedUntil = now + linger.quietNanos();
        } else {
            postponedUntil = now + linger.quietNanos();
            loop.step(new Event.HeartbeatRequested()); // On a follower, it only retries reads.
            remindLeader(leader, now);
        }
    }

    /// Whether the core would give up on its leader or its quorum, but should not yet.
    private boolean toleratesSilence(MemberId leader, long now) {
        var heardAt = raft.heardAt();
        var end = Math.max(heardAt, awakeSince) + SILENT_ELECTIONS_MAX * timing.electionMaxNanos();
        return now >= heardAt + timing.electionMinNanos()
                && now < end
                && (isLeader() ? isQuorumLive() : liveness.isLive(leader));
    }

    /// The leader may be quiescent, or no longer lead.
    private void remindLeader(MemberId leader, long now) {
        if (now
                >= Math.max(
                        remindedAt + timing.electionMinNanos(), awakeSince + linger.quietNanos())) {
            remindedAt = now;
            loop.send(leader, new PeerMessage.Wake());
        }
    }

    private Permits.Permit permit() {
        return failedCampaigns < FAILED_CAMPAIGNS_MAX
                ? driver.electionPermit()
                : driver.retryPermit();
    }

    private boolean acquirePermit(long now) {
        if (!permit().tryAcquire()) {
            return false;
        }
        permittedAt = Math.min(permittedAt, now);
        return true;
    }

    /// The time of the next check.
    long deadline() {
        var next =
                isQuiescent || isElectionDelayed
                        ? NEVER
                        : Math.min(coreDeadline(), nextHeartbeat());
        return Math.min(next, permitExpiry());
    }

    /// A group that cannot elect a leader must not keep the permit from others.
    private long permitExpiry() {
        return permittedAt == NEVER ? NEVER : permittedAt + timing.electionMinNanos();
    }

    // ---- Becoming quiescent ----

    /// Ends an iteration. Returns whether the member has become quiescent in it.
    boolean endIteration(long now) {
        noteLeadership(now);
        releasePermitIfDone(now);
        var leader = raft.leader();
        if (requested != null && leader != null) {
            isQuiescent =
                    requested.lastIndex() == raft.lastEntry().index()
                            && liveness.isLive(leader)
                            && isSettled();
            if (!isQuiescent) {
                loop.send(leader, new PeerMessage.Wake());
            }
        }
        requested = null;
        var isNew = isQuiescent && !wasQuiescent;
        wasQuiescent = isQuiescent;
        return isNew;
    }

    /// Followers would wait long for a leader that has stepped down without a successor.
    private void noteLeadership(long now) {
        var term = isLeader() ? raft.term() : 0;
        if (term > ledTerm) {
            awakeSince = now;
            heartbeatAt = now;
        } else if (term < ledTerm && raft.term() == ledTerm) {
            resign();
        }
        ledTerm = term;
    }

    private void releasePermitIfDone(long now) {
        var isDone =
                permittedAt == NEVER
                        ? !mustContactFollowers && !(isElectionDelayed && isQuorumLive())
                        : now >= permitExpiry()
                                || (raft.leader() != null && raft.heardAt() >= permittedAt);
        if (isDone) {
            var campaigns = failedCampaigns + (permittedAt == NEVER ? 0 : 1);
            permit().release();
            permittedAt = NEVER;
            failedCampaigns = raft.leader() == null ? campaigns : 0;
        }
    }

    private boolean isSettled() {
        return raft.commitIndex() == raft.lastEntry().index()
                && raft.disk() == DiskState.WRITABLE
                && raft.applies()
                && raft.logTrust() == LogTrust.PROVEN
                && loop.isIdle();
    }

    /// Sends [PeerMessage.Quiesce] if the followers need nothing more, and returns whether it did.
    private boolean quiesceFollowers() {
        var membership = raft.membership();
        if (membership.isJoint() || !membership.isVoter(self) || !isQuorumLive()) {
            return false;
        }
        var followers = raft.followers();
        followers
                .keySet()
                .removeIf(member -> membership.isMember(member) && !liveness.isLive(member));
        for (var follower : followers.entrySet()) {
            if (!membership.isMember(follower.getKey())
                    || membership.promotable().contains(follower.getKey())
                    || !isUpToDate(follower.getValue())) {
                return false;
            }
        }
        var request = new PeerMessage.Quiesce(raft.term(), raft.lastEntry().index());
        followers.keySet().forEach(member -> loop.send(member, request));
        return true;
    }

    private boolean isUpToDate(FollowerProgress follower) {
        return follower.counts()
                && follower.applies()
                && follower.phase() == FollowerProgress.Phase.REPLICATING
                && follower.matchedIndex() == raft.lastEntry().index()
                && follower.heardAt() >= confirmAfter;
    }

    /// The first election of a group needs all voters.
    private boolean isQuorumLive() {
        var membership = raft.membership();
        if (raft.lastEntry().index() <= 1) {
            return !membership.isEmpty() && membership.voters().stream().allMatch(liveness::isLive);
        }
        return membership.isQuorum(liveness::isLive);
    }

    private boolean isLeader() {
        return self.equals(raft.leader());
    }

    private void resign() {
        for (var member : raft.membership().members()) {
            if (!member.equals(self)) {
                loop.send(member, new PeerMessage.Resign());
            }
        }
    }

    /// Only call this after the event loop has stopped.
    void close() {
        permit().release();
        if (isLeader()) {
            resign();
        }
    }
}
