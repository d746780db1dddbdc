package io.balsa.simulator.workload.lease;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// A lease that its client renews three times per TTL, on a keep-alive stream. The stream moves to
/// another member if it fails, or if a renewal is still unacknowledged when the next one is due.
public final class RenewedLease {
    private static final long RETRY_MILLIS = 150;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final long id;
    private final long periodNanos;
    private @Nullable OpenCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream;
    private boolean isAcknowledged;
    private boolean isRenewed = true;

    private RenewedLease(
            WorkloadContext context, SimulatedApiClient client, long id, long ttlMillis) {
        this.context = context;
        this.client = client;
        this.id = id;
        this.periodNanos = MILLISECONDS.toNanos(ttlMillis) / 3;
        client.startAfter(periodNanos, this::renew);
    }

    /// Requests a lease until one is granted: with etcd's API if the TTL is whole seconds, else
    /// with Balsa's.
    public static void grant(
            WorkloadContext context,
            SimulatedApiClient client,
            long ttlMillis,
            Consumer<RenewedLease> onGranted) {
        Runnable again = () -> grant(context, client, ttlMillis, onGranted);
        Runnable retry = () -> client.startAfter(context.drawNanos(RETRY_MILLIS), again);
        if (ttlMillis % 1_000 == 0) {
            var request = LeaseGrantRequest.newBuilder().setTTL(ttlMillis / 1_000).build();
            context.call(
                    client,
                    LeaseGrpc.getLeaseGrantMethod(),
                    request,
                    (lease, _) -> {
                        if (lease == null) {
                            retry.run();
                        } else {
                            onGranted.accept(
                                    new RenewedLease(context, client, lease.getID(), ttlMillis));
                        }
                    });
        } else {
            var request = GrantLeaseRequest.newBuilder().setTtlMs(ttlMillis).build();
            context.call(
                    client,
                    LeaseServiceGrpc.getGrantMethod(),
                    request,
                    (lease, _) -> {
                        if (lease == null) {
                            retry.run();
                        } else {
                            var ttl = lease.getTtlMs();
                            onGranted.accept(new RenewedLease(context, client, lease.getId(), ttl));
                        }
                    });
        }
    }

    public long id() {
        return id;
    }

    /// False once it is abandoned, or known to have expired.
    public boolean isRenewed() {
        return isRenewed;
    }

    private void renew() {
        if (isRenewed) {
            sendRenewal();
            client.startAfter(periodNanos, this::renew);
        }
    }

    /// Sends one renewal now, even if the lease is abandoned.
    void sendRenewal() {
        if (stream == null || !stream.isOpen() || !isAcknowledged) {
            closeStream();
            stream =
                    new OpenCall<>(
                            context,
                            client,
                            LeaseGrpc.getLeaseKeepAliveMethod(),
                            this::onResponse,
                            _ -> {});
        }
        isAcknowledged = false;
        requireNonNull(stream).send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
    }

    private void onResponse(LeaseKeepAliveResponse response) {
        isAcknowledged = true;
        if (response.getTTL() == 0 || !isRenewed) {
            abandon();
        }
    }

    /// Leaves it to expire.
    void abandon() {
        isRenewed = false;
        closeStream();
    }

    private void closeStream() {
        if (stream != null) {
            stream.cancel();
        }
    }

    /// Revokes it, with retries until it is gone.
    public void revoke(Runnable onGone) {
        abandon();
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        context.call(
                client,
                LeaseGrpc.getLeaseRevokeMethod(),
                request,
                (_, status) -> {
                    if (status.isOk() || status.getCode() == Status.Code.NOT_FOUND) {
                        onGone.run();
                    } else {
                        client.startAfter(context.drawNanos(RETRY_MILLIS), () -> revoke(onGone));
                    }
                });
    }
}
