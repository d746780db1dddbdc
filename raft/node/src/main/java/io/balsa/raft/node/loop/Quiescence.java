package io.balsa.raft.node.loop;

import io.balsa.raft.core.DiskState;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.FollowerProgress;
import io.balsa.raft.core.LogTrust;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.hosting.Hosting;
import io.balsa.raft.node.hosting.Permits;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Lets a member that has a host ([Hosting]) do without timers and messages while its group is
/// idle, and paces its elections. Runs on the event loop only, unless stated otherwise.
///
/// **Protocol.** A leader that has been idle for a heartbeat interval, and whose followers on live
/// hosts have its whole log, sends them [PeerMessage.Quiesce] and becomes *quiescent*. A follower
/// that is in the same state becomes quiescent too; any other responds with [PeerMessage.Wake].
/// Every request and every message with news wakes a member. A leader then sends heartbeats, and a
/// follower sends its leader `Wake`. The liveness of hosts replaces heartbeats: a follower wakes
/// when its leader's host fails or restarts; a leader when a follower's host returns, or when too
/// few are left for a quorum. If one of these messages is lost, a follower stays awake, times out,
/// and wakes the leader with its pre-vote.
///
/// **Safety.** The core does not know of quiescence. This class only delays its timer and its
/// requests, drops messages, requests heartbeats and reports [Event.Disconnected], all of which the
/// core tolerates at any time. Its clock keeps running, so to the core a quiescent member is a
/// paused process: its lease has expired when it wakes, and a read waits for a quorum. Nothing that
/// a host says about liveness counts as a response. See docs/internals/quiescence.md.
///
/// **Liveness.** After a long sleep, all timeouts of the core have expired. So a member that wakes
/// gets a grace period of one election timeout, in which a leader does not step down, and a
/// follower neither campaigns nor grants pre-votes.
///
/// **Pacing.** When a host starts or fails, thousands of groups need an election. If all began at
/// once, their messages would queue for longer than the election timeout, and none would finish. So
/// a member without a leader campaigns only with a permit, and only if a quorum of hosts is live.
final class Quiescence {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long LONG_AGO = Long.MIN_VALUE;

    private final MemberId self;
    private final Timing timing;
    private final RandomGenerator random;
    private final Hosting host;
    private final Raft raft;
    private final Transport.Link link;
    private final CoreTimer timer;
    private final Permits.Permit permit;

    private Hosting.Liveness liveness;
    private volatile boolean isQuiescent;

    /// When the group last had work, or the liveness of hosts changed.
    private long activeAt;

    private long wokeAt = LONG_AGO;
    private long graceUntil = LONG_AGO;
    private long graceTickAt;

    /// A quiescent leader has to contact a host that has returned.
    private boolean mustContactFollowers;

    /// Whether the core's timer is due, but the member may not campaign yet.
    private boolean isElectionDelayed;

    /// Since when the member has used its permit; [#NEVER] if it has none.
    private long permittedAt = NEVER;

    /// The leader's request in this iteration, unless an event has overtaken it.
    private PeerMessage.@Nullable Quiesce requested;

    Quiescence(
            RaftSetup<?> setup, Hosting host, Raft raft, Transport.Link link, Runnable wakeLoop) {
        self = setup.member();
        timing = setup.timing();
        random = setup.environment().random();
        this.host = host;
        this.raft = raft;
        this.link = link;
        timer = new CoreTimer(timing);
        permit = host.elections().permit(wakeLoop);
        liveness = host.liveness();
        activeAt = setup.environment().runtime().now();
    }

    /// Can be called on any thread.
    boolean isQuiescent() {
        return isQuiescent;
    }

    // ---- Waking ----

    /// Reacts to hosts that have failed or returned. Call it before the messages of an iteration.
    @SuppressWarnings("ReferenceEquality") // Each change has a new instance.
    void pollLiveness(long now, Consumer<Event> core) {
        var before = liveness;
        liveness = host.liveness();
        if (liveness != before) {
            onLivenessChanged(before, now, core);
        }
        if (mustContactFollowers && acquirePermit(now)) {
            wake(now);
        }
    }

    private void onLivenessChanged(Hosting.Liveness before, long now, Consumer<Event> core) {
        var leader = raft.leader();
        if (!isLeader()) {
            if (leader != null
                    && before.isLive(leader)
                    && before.session(leader) != liveness.session(leader)) {
                isQuiescent = false;
                core.accept(new Event.Disconnected(leader));
            }
        } else if (!isQuiescent) {
            activeAt = now;
        } else if (!isQuorumLive()) {
            wake(now);
        } else {
            for (var member : raft.membership().members()) {
                mustContactFollowers |=
                        liveness.isLive(member)
                                && liveness.session(member) != before.session(member);
            }
        }
    }

    /// Whether the core must process `event`. Wakes the member if so.
    boolean admits(Event event, long now) {
        if (isQuiescent) {
            if (!isNews(event)) {
                return false;
            }
            wakeFor(event, now);
        } else if (!isRoutine(event)) {
            wake(now);
        }
        return !isDisruptivePreVote(event, now);
    }

    /// Whether `event` occurs in an idle group too.
    private static boolean isRoutine(Event event) {
        return event instanceof Event.TimePassed
                || event instanceof Event.HeartbeatRequested
                || event instanceof Event.Unreachable
                || event instanceof Event.Received(_, Message.HeartbeatResponse _);
    }

    /// The responses to the last heartbeats may arrive after the leader has become quiescent.
    private boolean isNews(Event event) {
        return event instanceof Event.Received(_, Message.HeartbeatResponse response)
                ? response.term() != raft.term() || response.matched() != raft.lastEntry().index()
                : !(event instanceof Event.Unreachable);
    }

    private void wakeFor(Event event, long now) {
        wake(now);
        var leader = raft.leader();
        var isFromLeader = event instanceof Event.Received(var from, _) && from.equals(leader);
        if (leader != null && !isLeader() && !isFromLeader) {
            link.send(leader, new PeerMessage.Wake());
        }
    }

    /// The core's leader stickiness has expired during the sleep, although the leader is probably
    /// alive. The same pre-vote has woken the leader.
    private boolean isDisruptivePreVote(Event event, long now) {
        var leader = raft.leader();
        return event instanceof Event.Received(var from, Message.RequestPreVote _)
                && now < wokeAt + timing.electionMinNanos()
                && leader != null
                && !isLeader()
                && !from.equals(leader);
    }

    /// Ends quiescence, or postpones it.
    void wake(long now) {
        activeAt = now;
        requested = null;
        if (isQuiescent) {
            isQuiescent = false;
            mustContactFollowers = false;
            wokeAt = now;
            graceTickAt = now;
            graceUntil =
                    now + random.nextLong(timing.electionMinNanos(), timing.electionMaxNanos());
        }
    }

    /// Whether this leader has just woken, and does not know yet which followers are responsive.
    /// Membership changes depend on that, so they wait.
    boolean isWaking(long now) {
        return isLeader()
                && now < wokeAt + timing.heartbeatNanos()
                && !raft.followers().entrySet().stream()
                        .allMatch(follower ->
                                !liveness.isLive(follower.getKey())
                                        || follower.getValue().heardAt() >= wokeAt);
    }

    // ---- The core's timer ----

    /// The event for the core at time `now`, after all messages were processed; null for none.
    @Nullable Event pollTimer(long now) {
        isElectionDelayed = false;
        if (isQuiescent || now < raft.deadline()) {
            return null;
        }
        if (raft.leader() == null) {
            isElectionDelayed = !isQuorumLive() || !acquirePermit(now);
            return isElectionDelayed ? null : new Event.TimePassed();
        }
        if (now >= graceUntil) {
            return timer.poll(raft.deadline(), now);
        }
        if (now < graceTickAt) {
            return null;
        }
        graceTickAt = now + timing.heartbeatNanos();
        return new Event.HeartbeatRequested(); // On a follower, it retries reads.
    }

    private boolean acquirePermit(long now) {
        if (!permit.tryAcquire()) {
            return false;
        }
        permittedAt = Math.min(permittedAt, now);
        return true;
    }

    /// The time of the next check. Call this at the end of each iteration.
    long deadline(long now) {
        var due = raft.deadline();
        var timerAt = timer.deadline(due, now);
        if (isQuiescent || isElectionDelayed) {
            timerAt = NEVER;
        } else if (raft.leader() == null) {
            timerAt = due;
        } else if (now < graceUntil) {
            timerAt = Math.max(due, graceTickAt);
        }
        return Math.min(timerAt, permitExpiry());
    }

    /// A group that cannot elect a leader must not keep the permit from others.
    private long permitExpiry() {
        return permittedAt == NEVER ? NEVER : permittedAt + timing.electionMinNanos();
    }

    // ---- Becoming quiescent ----

    /// Handles a leader's request. It takes effect at the end of the iteration.
    void onQuiesce(MemberId from, PeerMessage.Quiesce request) {
        if (request.term() == raft.term() && from.equals(raft.leader())) {
            requested = request;
        } else {
            link.send(from, new PeerMessage.Wake());
        }
    }

    /// Ends an iteration. Returns whether the member has just become quiescent.
    ///
    /// @param isIdle whether no request and no write is pending on this member
    boolean endIteration(long now, BooleanSupplier isIdle) {
        releasePermitIfDone(now);
        var request = requested;
        requested = null;
        var leader = raft.leader();
        if (isQuiescent) {
            return false;
        }
        if (isLeader()) {
            isQuiescent =
                    now - activeAt >= timing.heartbeatNanos()
                            && isSettled()
                            && isIdle.getAsBoolean()
                            && quiesceFollowers();
        } else if (request != null && leader != null) {
            isQuiescent =
                    request.lastIndex() == raft.lastEntry().index()
                            && liveness.isLive(leader)
                            && isSettled()
                            && isIdle.getAsBoolean();
            if (!isQuiescent) {
                link.send(leader, new PeerMessage.Wake());
            }
        }
        return isQuiescent;
    }

    private void releasePermitIfDone(long now) {
        var isDone =
                permittedAt == NEVER
                        ? !mustContactFollowers && !(isElectionDelayed && isQuorumLive())
                        : now >= permitExpiry()
                                || (raft.leader() != null && raft.heardAt() >= permittedAt);
        if (isDone) {
            permit.release();
            permittedAt = NEVER;
        }
    }

    private boolean isSettled() {
        return raft.commitIndex() == raft.lastEntry().index()
                && raft.disk() == DiskState.WRITABLE
                && raft.logTrust() == LogTrust.PROVEN;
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
        followers.keySet().forEach(member -> link.send(member, request));
        return true;
    }

    /// A response to a message from before `activeAt` may be from before the follower's restart.
    private boolean isUpToDate(FollowerProgress follower) {
        return follower.counts()
                && follower.phase() == FollowerProgress.Phase.REPLICATING
                && follower.matchedIndex() == raft.lastEntry().index()
                && follower.heardAt() >= activeAt;
    }

    /// The first election of a group needs all voters.
    private boolean isQuorumLive() {
        var live = raft.membership().voters();
        var isAnyDown = live.removeIf(voter -> !liveness.isLive(voter));
        return raft.membership().isQuorum(live) && !(isAnyDown && raft.lastEntry().index() == 1);
    }

    private boolean isLeader() {
        return self.equals(raft.leader());
    }

    /// A leader wakes its followers, which would not notice otherwise that it is gone. Only call
    /// this after the event loop has stopped.
    void close() {
        permit.release();
        for (var member : raft.membership().members()) {
            if (isLeader() && !member.equals(self)) {
                link.send(member, new PeerMessage.Wake());
            }
        }
    }
}
