package io.balsa.raft.node.monitor;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.hosting.MemberLogger;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Warns, on the leader, about voters that have not counted toward quorums for longer than a
/// timeout. It logs once, and once more when they count again. Runs on the event loop only.
final class UnprovenVoterWarnings {
    private final MemberId self;
    private final long timeoutNanos;
    private final MemberLogger log;
    private final SortedMap<MemberId, Long> missedSince = new TreeMap<>();
    private final SortedSet<MemberId> warned = new TreeSet<>();

    UnprovenVoterWarnings(MemberId self, long timeoutNanos, MemberLogger log) {
        this.self = self;
        this.timeoutNanos = timeoutNanos;
        this.log = log;
    }

    /// Reports the leader's view of its followers at time `now`.
    void onFollowers(
            Membership membership, SortedMap<MemberId, FollowerProgress> followers, long now) {
        followers.forEach((member, progress) -> {
            if (progress.counts() || !membership.isVoter(member)) {
                onCounts(member);
            } else {
                onMissed(member, progress, now);
            }
        });
        missedSince.keySet().retainAll(followers.keySet());
        warned.retainAll(followers.keySet());
    }

    private void onCounts(MemberId member) {
        missedSince.remove(member);
        if (warned.remove(member)) {
            log.info(
                    "member {}, the leader: member {} counts toward the quorum again",
                    self,
                    member);
        }
    }

    private void onMissed(MemberId member, FollowerProgress progress, long now) {
        var since = missedSince.computeIfAbsent(member, unused -> now);
        if (now - since >= timeoutNanos && warned.add(member)) {
            log.warn(
                    "member {}, the leader: member {} does not count toward the quorum: {}",
                    self,
                    member,
                    reason(progress));
        }
    }

    private static String reason(FollowerProgress progress) {
        if (progress.phase() == Phase.ISOLATED) {
            return "it is isolated, and must be replaced";
        }
        return progress.heardAt() == Message.NO_STAMP
                ? "it has not responded yet"
                : "its log was empty, and it must first receive all committed entries";
    }

    /// This member is no longer the leader.
    void onNoLeader() {
        missedSince.clear();
        warned.clear();
    }
}
