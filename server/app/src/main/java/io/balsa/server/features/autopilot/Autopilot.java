package io.balsa.server.features.autopilot;

import static io.balsa.raft.managed.ManagedMemberBuilder.PRIORITY_MAX;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.RaftState;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.join.Replacer;
import io.balsa.server.kernel.join.Replacer.Obstacle;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Conditional;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Remove;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Does on the leader what an operator would: readmits members that return with an older copy of
/// their data, removes dead members and the former selves of joining ones, and transfers leadership
/// to the member with the highest priority. The Raft core promotes learners.
///
/// ## Invariants
///
/// - A member is removed only while the [HealthMonitor] calls it unreachable.
/// - One member is removed at a time. A removal is conditional on the committed membership that it
///   was decided on, and is rejected unless a majority of the remaining voters responds.
/// - A readmitted member counts towards no quorum until it has all committed entries.
/// - Nothing is remembered across terms. A new leader observes the followers anew.
///
/// State is confined to the scheduler thread.
public final class Autopilot implements Replacer {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(250);

    /// A transfer that fails has held up writes, so it is not repeated sooner than this.
    private static final long TRANSFER_PAUSE_NANOS = SECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(Autopilot.class);

    private final AutopilotSettings settings;
    private final ManagedMember<?> node;
    private final ReplicatedStore store;
    private final ClusterAdmin admin;
    private final HealthMonitor health;
    private final int priority;
    private final long electionNanos;
    private final Scheduler clock;

    private Set<MemberId> promotable = Set.of();
    private long transferTerm;
    private long transferNanos;
    private String lastProblem = "";
    private boolean isBusy;

    /// @param priority this member's
    /// @param electionNanos its minimum election timeout
    public Autopilot(
            AutopilotSettings settings,
            ManagedMember<?> node,
            ReplicatedStore store,
            ClusterAdmin admin,
            HealthMonitor health,
            int priority,
            long electionNanos,
            Scheduler clock) {
        this.settings = settings;
        this.node = node;
        this.store = store;
        this.admin = admin;
        this.health = health;
        this.priority = priority;
        this.electionNanos = electionNanos;
        this.clock = clock;
    }

    /// Runs until the scheduler shuts down.
    public void start() {
        if (settings.isEnabled() || priority < PRIORITY_MAX) {
            clock.repeat(this::poll, PERIOD_NANOS);
        }
    }

    private void poll() {
        var state = node.state();
        if (settings.isEnabled()) {
            logPromotions(state);
        }
        if (isBusy || !(state.role() instanceof Role.Leader)) {
            return;
        }
        var action = settings.isEnabled() ? repair(state) : null;
        if (action == null) {
            action = yieldLeadership(state);
        }
        if (action != null) {
            isBusy = true;
            var _ = action.whenCompleteAsync((_, failure) -> onEnd(failure), clock);
        }
    }

    private void onEnd(@Nullable Throwable failure) {
        isBusy = false;
        var problem = failure == null ? "" : String.valueOf(FailureCauses.of(failure).getMessage());
        if (!problem.isEmpty() && !problem.equals(lastProblem)) {
            LOG.info("autopilot: will retry: {}", problem);
        }
        lastProblem = problem;
    }

    private void logPromotions(RaftState state) {
        var committed = state.committed().membership();
        for (var learner : promotable) {
            if (committed.isVoter(learner) && state.role() instanceof Role.Leader) {
                LOG.info(
                        "autopilot: {} is a voter: it has caught up, and is healthy",
                        describe(learner, state));
            }
        }
        promotable = committed.promotable();
    }

    /// Null if there is nothing to do.
    private @Nullable CompletableFuture<?> repair(RaftState state) {
        for (var follower : state.followers().entrySet()) {
            var id = follower.getKey();
            if (follower.getValue().progress().phase() == Phase.ISOLATED) {
                LOG.info(
                        "autopilot: readmitting {}: it has returned with an older copy of its data,"
                                + " and counts again once it has caught up",
                        describe(id, state));
                return node.membership().allowNextRevert(id, true);
            }
        }
        if (!settings.removesDeadMembers() || !isSettled(state)) {
            return null;
        }
        var membership = state.membership();
        var hasSpareVoters = membership.voters().size() > settings.votersMin();
        for (var id : membership.members().reversed()) {
            if (health.nanosIn(id, State.UNREACHABLE) >= settings.deadNanos()
                    && (hasSpareVoters || !membership.isVoter(id))) {
                var seconds = NANOSECONDS.toSeconds(settings.deadNanos());
                return remove(id, "it has not responded for %d s".formatted(seconds), state);
            }
        }
        return null;
    }

    private static boolean isSettled(RaftState state) {
        return state.committed().equals(state.effective()) && !state.membership().isJoint();
    }

    // ---- Joining members ----

    @Override
    public CompletableFuture<?> removeFirst(
            SortedMap<MemberId, Obstacle> obstacles, RaftState decidedOn) {
        for (var obstacle : obstacles.entrySet()) {
            var id = obstacle.getKey();
            var nanosMin =
                    obstacle.getValue().isSuperseded()
                            ? 2 * PERIOD_NANOS // One failed connection removes no member.
                            : Math.max(electionNanos, settings.stabilizationNanos());
            if (health.nanosIn(id, State.UNREACHABLE) < nanosMin) {
                return failedFuture(
                        RequestFailure.rejected(
                                Reason.CHANGE_REJECTED,
                                "%s is running or has only just stopped, and %s"
                                        .formatted(
                                                describe(id, decidedOn),
                                                obstacle.getValue().reason())));
            }
        }
        var first = obstacles.firstEntry();
        return remove(
                first.getKey(), "it does not respond, and " + first.getValue().reason(), decidedOn);
    }

    private CompletableFuture<?> remove(MemberId id, String reason, RaftState state) {
        var who = describe(id, state);
        var removal = new Remove(new TreeSet<>(Set.of(id)), false);
        return admin.submit(
                        new Conditional(removal, state.effective().id()),
                        () -> node.state().term() != state.term() || health.responds(id))
                .thenRun(() -> LOG.info("autopilot: removed {}: {}", who, reason));
    }

    private String describe(MemberId id, RaftState state) {
        var name = store.members().getOrDefault(id, MemberAttributes.NONE).name();
        var address = state.membership().addresses().getOrDefault(id, "");
        return "member %s (%s)".formatted(id, name.isEmpty() ? address : name + " at " + address);
    }

    // ---- Priorities ----

    /// A leader with priority 0 was elected only because it had to be, and waits neither for the
    /// stabilization time nor for a warm-up. Null if there is nothing to do.
    private @Nullable CompletableFuture<?> yieldLeadership(RaftState state) {
        var isPausing =
                state.term() == transferTerm
                        && clock.nanoTime() - transferNanos < TRANSFER_PAUSE_NANOS;
        var nanosMin = priority == 0 ? 1 : Math.max(1, settings.stabilizationNanos());
        var successors = health.successors();
        var best =
                state.membership().voters().stream()
                        .filter(voter -> successors.priorityOf(voter) > priority)
                        .filter(voter -> health.nanosIn(voter, State.UP) >= nanosMin)
                        .filter(voter -> priority == 0 || !successors.isColder(voter))
                        .max(successors.preference())
                        .orElse(null);
        if (best == null || isPausing || !isSettled(state)) {
            return null;
        }
        transferTerm = state.term();
        transferNanos = clock.nanoTime();
        LOG.info(
                "autopilot: transferring leadership to {}: its priority is {}, and this"
                        + " member's is {}",
                describe(best, state),
                successors.priorityOf(best),
                priority);
        return node.membership().transferLeadership(best);
    }

    /// What an operator decides about [Autopilot]. The leader's settings apply.
    ///
    /// @param isEnabled whether to change the membership and readmit members. Priorities apply
    ///   anyway
    /// @param stabilizationNanos how long a member must be healthy before it is promoted or given
    ///   leadership, and unresponsive before another one may take its name or its address
    /// @param deadNanos how long a member must be unresponsive before it is removed; 0 for never
    /// @param votersMin dead voters are removed only while there are more voters than this
    public record AutopilotSettings(
            boolean isEnabled, long stabilizationNanos, long deadNanos, int votersMin) {
        public boolean removesDeadMembers() {
            return isEnabled && deadNanos > 0;
        }
    }
}
