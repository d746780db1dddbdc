package io.balsa.simulator.property.operator;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.v1.ClusterHealth;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// A member that reports being healthy is.
///
/// - A readiness check passes only if the member has applied all that was committed before the
///   check began, as a linearizable read requires.
/// - `grpc.health.v1` reports `SERVING` only if that has held at some time since the member
///   started.
/// - The check of the apply thread does not pass while that thread is stuck.
/// - Once the faults have ended, all members serve the leader's verdict, which calls exactly the
///   running members up.
public final class HealthChecksAreTruthful implements Property {
    private static final long VERDICT_NANOS = SECONDS.toNanos(15);

    private final SimulatedCluster cluster;
    private final World world;
    private final Map<String, Long> committedAtStart = new HashMap<>();

    public HealthChecksAreTruthful(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        cluster.onStart(
                member -> committedAtStart.put(member.address(), cluster.ledger().lastIndex()));
        cluster.clientNetwork()
                .observe(call ->
                        call.method().equals(HealthGrpc.getCheckMethod().getFullMethodName())
                                ? observer(call.address())
                                : null);
    }

    private CallObserver observer(String address) {
        return new CallObserver() {
            @Override
            public void onSent(Object response) {
                var member = cluster.memberAt(address);
                if (member != null
                        && member.isUp()
                        && response instanceof HealthCheckResponse health
                        && health.getStatus() == HealthCheckResponse.ServingStatus.SERVING) {
                    checkApplied(member, committedAtStart.getOrDefault(address, 0L), "SERVING");
                }
            }
        };
    }

    @Override
    public void check() {
        var deadline = world.now() + VERDICT_NANOS;
        for (var wrong = wrongVerdict(); wrong != null; wrong = wrongVerdict()) {
            if (world.now() > deadline) {
                world.fail(getClass(), wrong);
            }
            world.runFor(MILLISECONDS.toNanos(100));
        }
    }

    private @Nullable String wrongVerdict() {
        var leader = cluster.leader();
        if (leader == null) {
            return "there is no leader";
        }
        var active = cluster.activeMembers();
        var running = active.stream().map(member -> member.id().value()).sorted().toList();
        for (var member : active) {
            var verdict = member.running().kernel().health().verdict();
            var up =
                    verdict.getMembersList().stream()
                            .filter(each -> each.getState() == ClusterHealth.Member.State.UP)
                            .map(ClusterHealth.Member::getId)
                            .toList();
            if (verdict.getComputedBy() != leader.id().value() || !up.equals(running)) {
                return "members %s are up, but %s reports %s".formatted(running, member, verdict);
            }
        }
        return null;
    }

    /// Checks the readiness of a running member. The first probe may join one that began earlier,
    /// so the second one counts.
    public void probeReadiness(SimulatedServer member) {
        var running = member.running();
        var readiness = running.kernel().probes().readiness();
        var committed = cluster.ledger().lastIndex();
        running.process()
                .execute(() ->
                        world.whenDone(
                                readiness.probe().thenCompose(_ -> readiness.probe()),
                                (report, _) -> {
                                    if (requireNonNull(report).isReady()
                                            && running.process().control().isAlive()) {
                                        checkApplied(member, committed, "ready");
                                    }
                                }));
    }

    private void checkApplied(SimulatedServer member, long committed, String claim) {
        world.count("health: " + claim);
        var applied = member.state().appliedIndex();
        if (applied < committed) {
            world.fail(
                    getClass(),
                    "%s is %s, but has applied only %d of %d committed entries"
                            .formatted(member, claim, applied, committed));
        }
    }

    /// Stalls the apply thread of a running member for `nanos`, and checks its health meanwhile.
    public void probeWhileStuck(SimulatedServer member, long nanos) {
        var running = member.running();
        var end = world.now() + nanos;
        member.narrate("has a stuck apply thread");
        running.process().control().stall("apply", nanos);
        running.process()
                .execute(() ->
                        world.whenDone(
                                running.kernel().probes().apply().problem(),
                                (problem, _) -> {
                                    if (requireNonNull(problem).isEmpty() && world.now() < end) {
                                        world.fail(
                                                getClass(),
                                                member + " is healthy, but cannot apply");
                                    }
                                }));
    }
}
