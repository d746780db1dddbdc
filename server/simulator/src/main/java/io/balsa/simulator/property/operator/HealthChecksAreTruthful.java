package io.balsa.simulator.property.operator;

import static java.util.Objects.requireNonNull;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;

import java.util.HashMap;
import java.util.Map;

/// A member that reports being healthy is.
///
/// - A readiness check passes only if the member has applied all that was committed before the
///   check began, as a linearizable read requires.
/// - `grpc.health.v1` reports `SERVING` only if that has held at some time since the member
///   started.
/// - The check of the apply thread does not pass while that thread is stuck.
public final class HealthChecksAreTruthful implements Property {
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

    /// Checks the readiness of a running member. The first probe may join one that began earlier,
    /// so the second one counts.
    public void probeReadiness(SimulatedServer member) {
        var running = member.running();
        var readiness = running.member().readiness();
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
                                running.member().applyProbe().problem(),
                                (problem, _) -> {
                                    if (requireNonNull(problem).isEmpty() && world.now() < end) {
                                        world.fail(
                                                getClass(),
                                                member + " is healthy, but cannot apply");
                                    }
                                }));
    }
}
