package io.balsa.raft.node.monitor;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.FollowerProgress;
import io.balsa.raft.core.LogTrust;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipStatus;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Role;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.RaftState.FollowerStatus;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Tells the operator what happens in the group: changes of the leader, of the membership and of
/// this member's status, and what needs attention. Runs on the event loop only.
public final class OperatorLog {
    private static final Logger LOG = LoggerFactory.getLogger("io.balsa.raft");

    /// The time between two log lines about messages that somebody may have forged.
    private static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final MemberId self;
    private final long timeoutNanos;
    private final Logger log;
    private final UnprovenVoterWarnings unprovenVoters;
    private boolean isForgeryTold;
    private long forgeryToldAt;

    public OperatorLog(MemberId self, Timing timing) {
        this(self, timing, LOG);
    }

    OperatorLog(MemberId self, Timing timing, Logger log) {
        this.self = self;
        this.timeoutNanos = timing.electionMinNanos();
        this.log = log;
        unprovenVoters = new UnprovenVoterWarnings(self, timing.electionMaxNanos(), log);
    }

    /// Called in every turn with a change, so unchanged values cost only a few comparisons.
    public void onState(RaftState before, RaftState after, long now) {
        if (before.term() != after.term() || !before.role().equals(after.role())) {
            onRole(before, after, now);
        }
        if (!before.committed().id().equals(after.committed().id())) {
            var committed = after.committed();
            log.info(
                    "member {}: the group is now {} (entry {})",
                    self,
                    committed.membership(),
                    committed.id());
        }
        if (before.membershipStatus() != after.membershipStatus()
                && after.membershipStatus() == MembershipStatus.REMOVED) {
            log.warn(
                    "member {} was removed from its group and can be stopped. Its id must "
                            + "never be used again",
                    self);
        }
        if (before.logTrust() != after.logTrust()) {
            onCredit(before.logTrust(), after.logTrust());
        }
    }

    private void onRole(RaftState before, RaftState after, long now) {
        switch (after.role()) {
            case Role.Leader _ -> log.info("member {} leads term {}", self, after.term());
            case Role.Candidate _ ->
                    log.info("member {} stands for election in term {}", self, after.term());
            case Role.PreCandidate _ ->
                    log.debug("member {} asks for pre-votes for term {}", self, after.term() + 1);
            case Role.Follower(var leader) -> {
                if (before.role() instanceof Role.Leader) {
                    onLeadershipLost(before, after, now);
                }
                if (leader != null && !Objects.equals(before.leader(), leader)) {
                    log.info("member {} follows member {} in term {}", self, leader, after.term());
                } else if (leader == null && before.leader() != null) {
                    log.info("member {} knows no leader in term {}", self, after.term());
                }
            }
        }
    }

    /// If a leader stops within its term, it stepped down by itself, usually because too few
    /// members answer.
    private void onLeadershipLost(RaftState before, RaftState after, long now) {
        if (before.term() != after.term()) {
            log.info("member {} no longer leads; term {}", self, after.term());
            return;
        }
        var heard =
                before.followers().entrySet().stream()
                        .map(follower -> "member " + follower.getKey() + " " + heard(follower, now))
                        .collect(Collectors.joining(", "));
        log.warn(
                "member {} gives up leading term {}. It last heard {}; a leader must hear a"
                        + " majority every {} ms",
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

    private void onCredit(LogTrust before, LogTrust after) {
        if (after == LogTrust.ISOLATED) {
            log.warn(
                    "member {} was isolated by its leader: it lost entries that it "
                            + "had acknowledged, because its disk was lost or an old copy was "
                            + "restored. It does not take part until an operator readmits it",
                    self);
        } else if (before == LogTrust.ISOLATED) {
            log.info("member {} is allowed back into its group", self);
        } else if (before == LogTrust.REPAIRING && after == LogTrust.PROVEN) {
            log.info("member {} has all data again that was damaged, and can lead again", self);
        }
    }

    /// What the leader knows about its followers at time `now`, changed or not.
    public void onFollowers(
            Membership membership, SortedMap<MemberId, FollowerProgress> followers, long now) {
        unprovenVoters.onFollowers(membership, followers, now);
    }

    /// This member leads no more.
    public void onNoFollowers() {
        unprovenVoters.onNoLeader();
    }

    /// A message with an impossible term was ignored. Logged at most once a minute.
    public void onImplausibleTerm(MemberId from, long theirs, long own, long now) {
        if (isForgeryTold && now - forgeryToldAt < SILENCE_NANOS) {
            return;
        }
        isForgeryTold = true;
        forgeryToldAt = now;
        log.warn(
                "ignored a message that claims to come from member {}: its term is "
                        + "{}, this member's is {}, and elections cannot have led there. "
                        + "Somebody else may have sent it: use TLS or a shared secret on all "
                        + "members",
                from,
                theirs,
                own);
    }

    /// A member lost entries that it had acknowledged, so an operator must decide.
    public void onRevert(Effect.ReportRevert revert) {
        log.error(
                "member {} had acknowledged the log up to entry {} and now ends "
                        + "with {}: its disk was lost, or an old copy was restored. It does "
                        + "not take part until an operator readmits it",
                revert.member(),
                revert.acknowledged(),
                revert.found());
    }
}
