package io.balsa.raft.node.loop;

import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.monitor.RoundTrips;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Map;

/// Lets a leader hand over when a quorum finds it slow. Runs on the event loop only.
///
/// The voters measure their [RoundTrips] only for as long as heartbeats are late, so a healthy
/// group sends nothing for this.
final class SlowLeadership {
    private static final long NEVER = Long.MAX_VALUE;

    /// A disk that has just begun to hang shows only in a shorter log.
    private static final Comparator<FollowerProgress> PREFERENCE =
            Comparator.comparingInt(FollowerProgress::priority)
                    .thenComparingLong(FollowerProgress::matchedIndex);

    private final Timing timing;
    private final Raft raft;
    private final RoundTrips roundTrips;
    private final MemberLogger log;

    private long lastStamp = Message.NO_STAMP;
    private long measureAt = NEVER;
    private long measureUntil;
    private long handOverAt = Long.MIN_VALUE;

    SlowLeadership(Timing timing, Raft raft, RoundTrips roundTrips, MemberLogger log) {
        this.timing = timing;
        this.raft = raft;
        this.roundTrips = roundTrips;
        this.log = log;
    }

    /// Checks whether the response is late, or the heartbeat was.
    void onResponse(Message.HeartbeatResponse response, long now) {
        var stamp = response.stamp();
        if (stamp == Message.NO_STAMP || response.term() != raft.term() || !isLeader()) {
            return;
        }
        var dueAt =
                lastStamp == Message.NO_STAMP
                        ? stamp
                        : Math.min(stamp, lastStamp + timing.heartbeatNanos());
        lastStamp = Math.max(lastStamp, stamp);
        if (now - dueAt > roundTrips.harmlessNanos()) {
            keepMeasuring(now);
        }
    }

    void receive(MemberId from, PeerMessage.Echo echo, long now) {
        roundTrips.receive(from, echo, now);
        if (!echo.isResponse() && from.equals(raft.leader())) {
            keepMeasuring(now);
        }
    }

    private void keepMeasuring(long now) {
        if (raft.membership().voters().size() > 2) {
            measureAt = Math.min(measureAt, now);
            measureUntil = now + 2 * timing.electionMaxNanos();
        }
    }

    /// The voter that should lead instead of this member; null for none.
    @Nullable MemberId poll(long now) {
        if (!isLeader()) {
            lastStamp = Message.NO_STAMP;
        }
        if (now < measureAt) {
            return null;
        }
        if (now >= measureUntil && !(isLeader() && roundTrips.isAnySlow())) {
            measureAt = NEVER;
            roundTrips.pause();
            return null;
        }
        measureAt = now + timing.heartbeatNanos();
        roundTrips.measure(raft.membership().voters(), now);
        var next = now < handOverAt ? null : successor();
        if (next != null) {
            handOverAt = now + 2 * timing.electionMaxNanos();
            log.warn(
                    "member {} is transferring leadership to member {}, because the others find"
                            + " it slow. Check its CPU and its network",
                    raft.leader(),
                    next);
        }
        return next;
    }

    private @Nullable MemberId successor() {
        var faster = roundTrips.fasterPeers();
        if (!raft.membership().isQuorum(faster)) {
            return null;
        }
        return raft.followers().entrySet().stream()
                .filter(each -> faster.contains(each.getKey()))
                .filter(each -> each.getValue().canLead() && each.getValue().priority() > 0)
                .max(Map.Entry.comparingByValue(PREFERENCE))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private boolean isLeader() {
        return raft.role() instanceof Role.Leader;
    }

    /// The time of the next check.
    long deadline() {
        return measureAt;
    }
}
