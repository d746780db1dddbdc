package io.balsa.raft.node.monitor;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.MemberLogger;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Logs events for the operator: changes of leader, membership and this member's status, and
/// conditions that need attention. Runs on the event loop only.
public final class OperatorLog {
    /// The minimum interval between warnings about possibly forged messages.
    private static final long WARN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final MemberId self;
    private final long timeoutNanos;
    private final MemberLogger log;
    private final UnprovenVoterWarnings unprovenVoters;

    private boolean isForgeryLogged;
    private long forgeryLoggedAt;

    public OperatorLog(MemberId self, Timing timing, MemberLogger log) {
        this.self = self;
        this.timeoutNanos = timing.electionMinNanos();
        this.log = log;
        // The members of a new group seldom start within one election timeout.
        unprovenVoters = new UnprovenVoterWarnings(self, 10 * timing.electionMaxNanos(), log);
    }

    /// Called in every iteration with a change, so unchanged values cost only a few comparisons.
    public void onState(RaftState before, RaftState after, long now) {
        if (before.term() != after.term() || !before.role().equals(after.role())) {
            onRole(before, after, now);
        }
        if (!before.committed().id().equals(after.committed().id())) {
            var committed = after.committed();
            log.info(
                    "member {}: the membership is now {} (entry {})",
                    self,
                    describe(committed.membership()),
                    committed.id());
        }
        if (before.membershipStatus() != after.membershipStatus()
                && after.membershipStatus() == MembershipStatus.REMOVED) {
            log.info("member {} was removed and can be stopped. Its id must never be reused", self);
        }
        if (before.logTrust() != after.logTrust()) {
            onLogTrust(before.logTrust(), after.logTrust());
        }
    }

    /// Such as `voters 1, 2, 3; learners 4`.
    private static String describe(Membership membership) {
        var voters =
                membership.voterSets().stream()
                        .map(OperatorLog::list)
                        .collect(Collectors.joining(", changing to ", "voters ", ""));
        return membership.learners().isEmpty()
                ? voters
                : voters + "; learners " + list(membership.learners());
    }

    private static String list(Set<MemberId> members) {
        return members.stream().map(MemberId::toString).collect(Collectors.joining(", "));
    }

    private void onRole(RaftState before, RaftState after, long now) {
        switch (after.role()) {
            case Role.Leader unused ->
                    log.info("member {} became leader in term {}", self, after.term());
            case Role.Candidate unused ->
                    log.info("member {} started an election in term {}", self, after.term());
            case Role.PreCandidate unused ->
                    log.debug(
                            "member {} is requesting pre-votes for term {}",
                            self,
                            after.term() + 1);
            case Role.Follower(var leader) -> {
                if (before.role() instanceof Role.Leader) {
                    onLeadershipLost(before, after, now);
                }
                if (leader != null && !Objects.equals(before.leader(), leader)) {
                    log.info("member {} follows member {} in term {}", self, leader, after.term());
                } else if (leader == null && before.leader() != null) {
                    log.info("member {} has no leader in term {}", self, after.term());
                }
            }
        }
    }

    /// A leader that loses leadership within its term has stepped down, usually because it lost its
    /// quorum.
    private void onLeadershipLost(RaftState before, RaftState after, long now) {
        if (before.term() != after.term()) {
            log.info("member {} lost leadership; the term is now {}", self, after.term());
            return;
        }
        var heard =
                before.followers().entrySet().stream()
                        .map(follower -> "member " + follower.getKey() + " " + heard(follower, now))
                        .collect(Collectors.joining(", "));
        log.warn(
                "member {} stepped down as leader of term {}. Last contact: {}; a"
                        + " leader must hear from a majority every {} ms",
                self,
                after.term(),
                heard,
                timeoutNanos / 1_000_000);
    }

    private static String heard(Map.Entry<MemberId, FollowerStatus> follower, long now) {
        var heardAt = follower.getValue().progress().heardAt();
        return heardAt == Message.NO_STAMP
                ? "never"
                : Math.max(0, now - heardAt) / 1_000_000 + " ms ago";
    }

    private void onLogTrust(LogTrust before, LogTrust after) {
        if (after == LogTrust.ISOLATED) {
            log.warn(
                    "member {} was isolated by its leader: it lost entries that it"
                            + " had acknowledged, because its disk was lost or an old copy was"
                            + " restored. Replace it, unless it is readmitted automatically",
                    self);
        } else if (before == LogTrust.ISOLATED) {
            log.info("member {} was readmitted", self);
        } else if (before == LogTrust.REPAIRING && after == LogTrust.PROVEN) {
            log.info("member {} has recovered all corrupt data and can become leader again", self);
        }
    }

    /// Reports the leader's view of its followers at time `now`, whether or not it has changed.
    public void onFollowers(
            Membership membership, SortedMap<MemberId, FollowerProgress> followers, long now) {
        unprovenVoters.onFollowers(membership, followers, now);
    }

    /// This member is no longer the leader.
    public void onNoFollowers() {
        unprovenVoters.onNoLeader();
    }

    /// A message with an impossible term was ignored. Logged at most once a minute.
    public void onImplausibleTerm(MemberId from, long theirs, long own, long now) {
        if (isForgeryLogged && now - forgeryLoggedAt < WARN_INTERVAL_NANOS) {
            return;
        }
        isForgeryLogged = true;
        forgeryLoggedAt = now;
        log.warn(
                "ignored a message that claims to be from member {}: its term is"
                        + " {}, this member's is {}, and elections cannot explain the gap."
                        + " It may be forged: use TLS or a shared secret on all members",
                from,
                theirs,
                own);
    }

    /// A member lost entries that it had acknowledged, so an operator must decide.
    public void onRevert(Effect.ReportRevert revert) {
        log.error(
                "member {} had acknowledged the log up to entry {}, but its log"
                        + " now ends with {}: its disk was lost, or an old copy was"
                        + " restored. It is isolated: replace it, unless it is readmitted"
                        + " automatically",
                revert.member(),
                revert.acknowledged(),
                revert.found());
    }

    /// Warns, on the leader, about voters that have not counted toward quorums for longer than a
    /// timeout. It logs once, and once more when they count again. Runs on the event loop only.
    static final class UnprovenVoterWarnings {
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
}
