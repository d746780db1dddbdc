package io.balsa.simulator.workload.lock;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.lease.OpenCall;
import io.balsa.simulator.workload.lease.RenewedLease;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A client that acquires and releases a lock again and again, under a lease that it renews.
///
/// If its request fails, it retries with the same lease. If it waits for long, it may give up,
/// crash, or suspect its member: it then sends a second request, and cancels the one that is left
/// when the other succeeds.
final class LockContender<A> {
    private static final long TTL_MILLIS = 1_500;

    private final WorkloadContext context;
    private final LockApi<A> api;
    private final SimulatedApiClient client;
    private final List<OpenCall<?, A>> requests = new ArrayList<>();
    private boolean isFinishing;
    private boolean isDone;

    LockContender(WorkloadContext context, LockApi<A> api, String name) {
        this.context = context;
        this.api = api;
        this.client = context.cluster().newClient(name);
    }

    void start() {
        RenewedLease.grant(context, client, TTL_MILLIS, this::acquire);
    }

    private void acquire(RenewedLease lease) {
        if (!lease.isRenewed()) {
            start();
            return;
        }
        var request = send(lease);
        client.startAfter(
                context.drawNanos(500),
                () -> {
                    if (request.isOpen() && !isFinishing) {
                        onLongWait(lease);
                    }
                });
    }

    private OpenCall<?, A> send(RenewedLease lease) {
        var request =
                api.acquire(client, lease.id(), grant -> hold(lease, grant), _ -> onFailure(lease));
        requests.add(request);
        return request;
    }

    private void onFailure(RenewedLease lease) {
        if (requests.stream().noneMatch(OpenCall::isOpen)) {
            acquireLater(lease);
        }
    }

    private void acquireLater(RenewedLease lease) {
        requests.clear();
        client.startAfter(context.drawNanos(isFinishing ? 20 : 100), () -> acquire(lease));
    }

    private void onLongWait(RenewedLease lease) {
        switch (context.random().nextInt(12)) {
            case 0 -> crash();
            case 1, 2, 3 -> {
                context.world().count("locks: a waiter gives up");
                requests.forEach(OpenCall::cancel);
                acquireLater(lease);
            }
            case 4, 5, 6, 7 -> {
                context.world().count("locks: a waiter sends a second request");
                var _ = send(lease);
            }
            default -> {}
        }
    }

    private void hold(RenewedLease lease, A grant) {
        var isLast = isFinishing;
        requests.forEach(OpenCall::cancel);
        if (!isLast && context.oneIn(25)) {
            crash();
            return;
        }
        api.holdAndRelease(
                client,
                grant,
                status -> {
                    if (isLast) {
                        lease.revoke(() -> isDone = true);
                    } else if (status.isOk() && !context.oneIn(4)) {
                        acquireLater(lease);
                    } else {
                        // A release that failed may still be applied, and would then end the next
                        // tenure.
                        lease.revoke(this::start);
                    }
                });
    }

    private void crash() {
        context.world().count("locks: a contender crashes");
        context.world().narrate(() -> client + " crashes");
        client.crash();
        isDone = true;
    }

    /// It acquires the lock once more, and waits for as long as that takes.
    void finish() {
        isFinishing = true;
    }

    Stream<String> pending() {
        return isDone ? Stream.empty() : Stream.of("the turn of " + client);
    }
}
