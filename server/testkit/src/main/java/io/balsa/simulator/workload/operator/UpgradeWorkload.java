package io.balsa.simulator.workload.operator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.main.config.Settings;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.operator.HealthChecksAreTruthful;
import io.balsa.simulator.property.operator.VersionWaitsForAllMembers;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.world.World;
import io.grpc.Metadata;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// An operator who upgrades one member after the other, as docs/operate/upgrade.md describes, and a
/// new feature that asks for the new cluster version, also too early.
public final class UpgradeWorkload implements Workload {
    private static final int NEW = SimulatedServer.NEXT_VERSION;
    private static final long POLL_NANOS = MILLISECONDS.toNanos(80);

    /// After this many health checks, the operator assumes that a member is not in the cluster.
    private static final int POLLS_MAX = 25;

    private final WorkloadContext context;
    private final SimulatedCluster cluster;
    private final World world;
    private final CommittedMemberships history;
    private final HealthChecksAreTruthful health;
    private final SimulatedApiClient operator;

    /// Whether the operator installs the release by replacing a member's whole disk.
    private final boolean replacesDisks;

    private boolean isFinishing;
    private boolean isDone;

    public UpgradeWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.world = context.world();
        this.history = cluster.memberships();
        this.health = context.checking(new HealthChecksAreTruthful(cluster));
        this.operator = cluster.newClient("upgrading operator");
        this.replacesDisks = context.clients() > 2;
        context.checking(new VersionWaitsForAllMembers(cluster));
    }

    @Override
    public void start() {
        operator.startAfter(context.drawNanos(200), this::next);
        cluster.onStart(this::onMemberStart);
    }

    /// A member with an empty disk can forward a command as soon as it has heard from the leader,
    /// but knows none of the old members until it has the log.
    private void onMemberStart(SimulatedServer member) {
        if (member.version() < NEW) {
            return;
        }
        var isFirstContact = new AtomicBoolean(true);
        var _ =
                member.running()
                        .kernel()
                        .node()
                        .watch(state -> {
                            if (state.leader() != null
                                    && isFirstContact.getAndSet(false)
                                    && state.membership().isEmpty()
                                    && !mayOldOneJoin()) {
                                world.count("upgrade: requested at a member that knows no others");
                                useNewFeatureAt(member, _ -> {});
                            }
                        });
    }

    /// Followers go first, and the leader last.
    private void next() {
        var leader = cluster.leader();
        var old = cluster.members().stream().filter(member -> member.version() < NEW).toList();
        var followers = old.stream().filter(member -> !member.equals(leader)).toList();
        if (history.latest().isEmpty()) {
            operator.startAfter(POLL_NANOS, this::next);
        } else if (old.isEmpty()) {
            useNewFeatureUntilItWorks();
        } else if (isFinishing) {
            isDone = true;
        } else {
            upgrade(context.any(followers.isEmpty() ? old : followers));
        }
    }

    private void upgrade(SimulatedServer member) {
        cluster.setVersionOfNewMachines(NEW);
        member.narrate("is upgraded");
        // A machine that is still asking for its id must not be given one.
        if (member.identity() != null || member.config().values().has(Settings.NODE_ID)) {
            member.configure(context.settings().of(member.id().value(), 1));
        }
        member.install(NEW);
        if (replacesDisks && context.faults().replaceDisk(member)) {
            awaitHealth(member, POLLS_MAX);
        } else {
            member.stop(true);
            startWhenDown(member);
        }
    }

    private void startWhenDown(SimulatedServer member) {
        if (member.isStopping()) {
            operator.startAfter(POLL_NANOS / 2, () -> startWhenDown(member));
        } else {
            member.start();
            awaitHealth(member, POLLS_MAX);
        }
    }

    private void awaitHealth(SimulatedServer member, int pollsLeft) {
        new UnaryCall(operator, member.address(), new Metadata(), UnaryCall.TIMEOUT_NANOS)
                .send(
                        HealthGrpc.getCheckMethod(),
                        HealthCheckRequest.getDefaultInstance(),
                        (response, _) -> {
                            var isServing =
                                    response != null
                                            && response.getStatus()
                                                    == HealthCheckResponse.ServingStatus.SERVING;
                            var isGone = history.latest().retired().contains(member.id());
                            monitor();
                            if (isServing || isGone || isFinishing || pollsLeft == 0) {
                                useNewFeature(_ -> {});
                                next();
                            } else {
                                operator.startAfter(
                                        POLL_NANOS, () -> awaitHealth(member, pollsLeft - 1));
                            }
                        });
    }

    private void monitor() {
        var member = context.any(cluster.members());
        if (member.isUp() && !isFinishing && context.oneIn(2)) {
            health.probeReadiness(member);
            if (context.oneIn(4)) {
                health.probeWhileStuck(
                        member, MILLISECONDS.toNanos(context.random().nextInt(10, 60)));
            }
        }
    }

    /// The member may crash without a response, so this does not wait for one.
    private void useNewFeatureUntilItWorks() {
        if (!isDone) {
            useNewFeature(isReached -> isDone |= isReached);
            operator.startAfter(3 * POLL_NANOS, this::useNewFeatureUntilItWorks);
        }
    }

    /// Only an upgraded member has the feature.
    private void useNewFeature(Consumer<Boolean> onEnd) {
        var upgraded =
                cluster.members().stream()
                        .filter(each -> each.isUp() && each.version() == NEW)
                        .toList();
        if (!upgraded.isEmpty() && !mayOldOneJoin()) {
            useNewFeatureAt(context.any(upgraded), onEnd);
        }
    }

    /// An old machine outside of the membership might join while the version rises, and would then
    /// exit as documented, so the operator rules that out.
    private boolean mayOldOneJoin() {
        return cluster.members().stream()
                .anyMatch(each -> each.version() < NEW && !history.latest().isMember(each.id()));
    }

    private void useNewFeatureAt(SimulatedServer member, Consumer<Boolean> onEnd) {
        var running = member.running();
        var version = running.kernel().requests().version();
        running.process()
                .execute(() ->
                        world.whenDone(
                                version.reach(NEW),
                                (_, failure) -> {
                                    world.count(
                                            "upgrade: the new feature was "
                                                    + (failure == null ? "used" : "rejected"));
                                    onEnd.accept(failure == null);
                                }));
    }

    @Override
    public void finish() {
        isFinishing = true;
    }

    @Override
    public List<String> pending() {
        return isDone ? List.of() : List.of("the upgrade");
    }
}
