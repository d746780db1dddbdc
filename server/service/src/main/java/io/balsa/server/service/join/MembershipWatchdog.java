package io.balsa.server.service.join;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.core.LogTrust;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PrintableText;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.NotAMember;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Notices that a member with join addresses must discard its data and join again. While it has no
/// leader, it surveys these addresses, because all members that its log names may be gone.
///
/// Data is discarded in only two cases:
///
/// - **The member was removed,** and its cluster has since added it again, under a new id. That
///   took a quorum, which has everything that this member has.
/// - **Its log has no entry but the initial membership,** and its cluster will never form, or
///   another one prevails. This is checked again once the member has stopped.
///
/// The data of a cluster is never discarded for another cluster. State is confined to the scheduler
/// thread.
public final class MembershipWatchdog {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(500);

    /// A member that learns of its removal after this many polls with a leader was removed by an
    /// operator, and not for being unresponsive.
    private static final int POLLS_IN_CONTACT = 3;

    private static final Logger LOG = LoggerFactory.getLogger(MembershipWatchdog.class);

    private final Scheduler clock;
    private final PeerNetwork network;
    private final Applicant self;
    private final Parts member;
    private final CompletableFuture<Void> mustRejoin = new CompletableFuture<>();

    private volatile boolean isAddedAgain;
    private int pollsInContact;
    private String logged = "";

    /// The member that it runs on.
    ///
    /// @param electionNanos its minimum election timeout
    /// @param alwaysRejoins whether to rejoin even after it has witnessed its own removal
    public record Parts(
            long cluster, Supplier<RaftState> state, long electionNanos, boolean alwaysRejoins) {}

    private MembershipWatchdog(Scheduler clock, PeerNetwork network, Applicant self, Parts member) {
        this.clock = clock;
        this.network = network;
        this.self = self;
        this.member = member;
    }

    /// Runs until the scheduler shuts down.
    public static MembershipWatchdog start(
            Scheduler clock, PeerNetwork network, Applicant self, Parts member) {
        var watchdog = new MembershipWatchdog(clock, network, self, member);
        clock.schedule(watchdog::poll, PERIOD_NANOS);
        return watchdog;
    }

    /// When this completes, stop the member, delete its data if [#isDataObsolete], and start it
    /// again.
    public CompletableFuture<Void> mustRejoin() {
        return mustRejoin.copy();
    }

    /// Whether the member, which has stopped, holds nothing that its cluster may need.
    public boolean isDataObsolete() {
        return mustRejoin.isDone() && (isAddedAgain || isBlank(member.state.get()));
    }

    /// A member that has quarantined a corrupt log is not blank, but repairing.
    private static boolean isBlank(RaftState state) {
        return state.lastEntry().index() <= 1 && state.logTrust() == LogTrust.UNPROVEN;
    }

    private void poll() {
        var state = member.state.get();
        var isRemoved = NotAMember.isRemoved(state);
        var hasWitnessed = state.committed().membership().retired().contains(state.member());
        if (isRemoved
                && hasWitnessed
                && pollsInContact >= POLLS_IN_CONTACT
                && !member.alwaysRejoins) {
            LOG.info("this member was removed by an operator; it joins again if it is restarted");
        } else if (state.leaderContactAgeNanos() < member.electionNanos && !isRemoved) {
            pollsInContact++;
            clock.schedule(this::poll, PERIOD_NANOS);
        } else {
            pollsInContact = 0;
            var request = JoinRequest.newBuilder().setMemberId(state.member().value()).build();
            var _ =
                    PeerSurvey.of(network, self.joinAddresses(), request)
                            .thenComposeAsync(this::decide, clock)
                            .whenCompleteAsync((_, failure) -> onEnd(failure), clock);
        }
    }

    private void onEnd(@Nullable Throwable failure) {
        if (failure != null) {
            warnOnce(
                    "this member was removed, and cannot join again yet: "
                            + FailureCauses.of(failure).getMessage());
        }
        if (!mustRejoin.isDone()) {
            clock.schedule(this::poll, PERIOD_NANOS);
        }
    }

    private CompletableFuture<?> decide(PeerSurvey all) {
        var state = member.state.get();
        var survey = all.without(new Identity(member.cluster, state.member()));
        var leaders = survey.leaders(member.cluster);
        if (survey.from(member.cluster).anyMatch(JoinResponse::getIsCallerRemoved)
                && !leaders.isEmpty()) {
            return ClusterJoin.add(clock, network, leaders, self.addition(member.cluster))
                    .thenAcceptAsync(
                            identity -> {
                                isAddedAgain = true;
                                rejoin(
                                        "it was removed, and has been added again as member "
                                                + identity.member());
                            },
                            clock);
        }
        var other = survey.prevailing(self.name());
        if (other != null && other.getCluster() != member.cluster) {
            onOtherCluster(other, state);
        } else if (isBlank(state) && survey.isComplete() && lacksInitialMembers(survey, state)) {
            rejoin("its cluster has not formed, and an initial member is gone");
        }
        return completedFuture(true);
    }

    private void onOtherCluster(JoinResponse other, RaftState state) {
        if (!isBlank(state)) {
            warnOnce(
                    ("the data of this member belongs to cluster %x, but the join addresses lead to"
                                    + " cluster %x. To join that one, stop this"
                                    + " member and empty its data directory")
                            .formatted(member.cluster, other.getCluster()));
        } else if (!other.getIsForming()
                || state.membership().isEmpty()
                || other.getCluster() < member.cluster) {
            rejoin(
                    "its cluster has not formed, and cluster %x prevails"
                            .formatted(other.getCluster()));
        }
    }

    /// Whether no process knows the initial members, or one of those is not behind the join
    /// addresses anymore.
    private boolean lacksInitialMembers(PeerSurvey survey, RaftState state) {
        if (state.membership().isEmpty()) {
            return survey.prevailing(self.name()) == null;
        }
        var missing = new TreeMap<>(state.membership().addresses());
        missing.remove(state.member());
        for (var response : survey.responses()) {
            missing.values().remove(response.getNewcomer().getPeerAddress());
        }
        survey.from(member.cluster)
                .forEach(each -> missing.keySet().removeIf(id -> id.value() == each.getMemberId()));
        return !missing.isEmpty();
    }

    private void rejoin(String why) {
        LOG.info("discarding the data of this member, and starting again: {}", why);
        mustRejoin.complete(null);
    }

    private void warnOnce(String problem) {
        if (!problem.equals(logged)) {
            logged = problem;
            LOG.warn("{}", PrintableText.of(problem));
        }
    }
}
