package io.balsa.simulator.workload.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.KVServiceGrpc;

import java.time.Duration;
import java.util.Map;

/// Registers a service instance through a proxy that has no sessions, like etcd. The proxy delivers
/// the first put long after the client has given up on it, and loses revocations until then.
final class LateRegistration {
    private static final Duration TTL = Duration.ofMillis(1_200);
    private static final Duration TIMEOUT = Duration.ofMillis(200);

    /// Long enough for the timeout and the next health check, and shorter than the TTL.
    private static final long DELAY_NANOS = MILLISECONDS.toNanos(800);

    private static final long POLL_NANOS = MILLISECONDS.toNanos(50);

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final RequestProxy proxy;
    private boolean isHealthy;

    LateRegistration(WorkloadContext context) {
        this.context = context;
        this.client = context.cluster().newClient("application behind a proxy");
        this.proxy = new RequestProxy(client);
    }

    /// The instance is unhealthy at first, because a registration ends if its first check fails.
    void start() {
        proxy.hide(KVServiceGrpc.getExecuteMethod());
        proxy.hold(KVGrpc.getPutMethod());
        proxy.hold(LeaseGrpc.getLeaseRevokeMethod());
        var options = context.javaOptions().withAttemptTimeout(TIMEOUT).withTimeout(TIMEOUT);
        var registry = proxy.client(options).recipes().withTtl(TTL).registry(SharedKeys.SERVICES);
        var _ =
                registry.registerAsync("late", "here", Map.of(), () -> isHealthy)
                        .thenRun(() -> isHealthy = true);
        awaitPut();
    }

    private void awaitPut() {
        if (proxy.held(PutRequest.class).isEmpty()) {
            client.startAfter(POLL_NANOS, this::awaitPut);
        } else {
            proxy.pass(KVGrpc.getPutMethod());
            client.startAfter(DELAY_NANOS, this::deliver);
        }
    }

    private void deliver() {
        var held = proxy.held(PutRequest.class);
        if (held.isEmpty()) {
            proxy.pass(LeaseGrpc.getLeaseRevokeMethod());
            return;
        }
        context.call(
                client,
                KVGrpc.getPutMethod(),
                held.getFirst(),
                (response, _) -> {
                    if (response != null) {
                        context.world().count("recipes: a late registration is applied");
                    }
                    proxy.pass(LeaseGrpc.getLeaseRevokeMethod());
                });
    }
}
