package io.balsa.simulator.workload.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.lease.Interruptions;
import io.balsa.simulator.property.lease.KeysVanishWithTheirLease;
import io.balsa.simulator.property.lease.NoLeaseExpiresEarly;
import io.balsa.simulator.property.lease.NoLeaseOutlivesItsTtl;
import io.balsa.simulator.property.lease.OutagesDoNotExpireLeases;
import io.balsa.simulator.property.lease.RemainingTtlCountsDown;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MoveLeaderRequest;
import io.balsa.wire.etcd.PutRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Clients that hold one lease after the other. They attach keys to it, which they take from each
/// other, and then revoke it, abandon it, or renew it at the last moment.
public final class LeasesWorkload implements Workload {
    private static final int KEYS = 3;

    /// Longer than a leader needs to notice that its disk has stalled.
    private static final long STALLED_TTL_MILLIS = 400;

    private static final long STALL_NANOS = MILLISECONDS.toNanos(STALLED_TTL_MILLIS + 100);

    private static final long TRANSFER_DELAY_NANOS = MILLISECONDS.toNanos(STALLED_TTL_MILLIS - 50);

    private static final long OUTAGE_TTL_MILLIS = 2_500;
    private static final long OUTAGE_NANOS = MILLISECONDS.toNanos(2_200);

    private final WorkloadContext context;
    private final List<Long> granted = new ArrayList<>();
    private final @Nullable IdleLease idleLease;
    private boolean isFinishing;
    private int running;

    public LeasesWorkload(WorkloadContext context) {
        this.context = context;
        context.checking(new NoLeaseExpiresEarly(context.cluster()));
        context.checking(new OutagesDoNotExpireLeases(context.cluster()));
        var interruptions = new Interruptions(context.cluster());
        context.checking(
                new NoLeaseOutlivesItsTtl(context.cluster(), context.faults(), interruptions));
        context.checking(new KeysVanishWithTheirLease(context.cluster()));
        context.checking(new RemainingTtlCountsDown(context.cluster(), interruptions));
        if (context.oneIn(3)) {
            context.cluster().limitRevocations(1); // So leases end in several steps.
        }
        this.idleLease = context.oneIn(2) ? new IdleLease(context) : null;
    }

    @Override
    public void start() {
        for (running = 0; running < context.clients(); running++) {
            grant(context.cluster().newClient("lease holder " + (running + 1)));
        }
        if (idleLease != null) {
            idleLease.start();
        }
        if (context.clients() > 2) {
            stallAnExpiry(context.cluster().newClient("holder of a short lease"));
        } else if (context.oneIn(4)) {
            pauseAQuorum(context.cluster().newClient("holder of a long lease"));
        } else if (context.oneIn(2)) {
            rejectAnExpiry(context.cluster().newClient("holder of a short lease"));
        }
    }

    /// Pauses the followers or all members for most of the TTL of a lease.
    private void pauseAQuorum(SimulatedApiClient client) {
        RenewedLease.grant(
                context,
                client,
                OUTAGE_TTL_MILLIS,
                lease -> {
                    granted.add(lease.id());
                    lease.abandon();
                    var spared = context.oneIn(2) ? context.cluster().leader() : null;
                    context.cluster().members().stream()
                            .filter(member -> !member.equals(spared))
                            .forEach(member -> context.faults().pause(member, OUTAGE_NANOS));
                });
    }

    /// Lets a lease become due while the leader rejects all proposals, but keeps its quorum: it
    /// transfers its leadership to a member that does not respond.
    private void rejectAnExpiry(SimulatedApiClient client) {
        RenewedLease.grant(
                context,
                client,
                STALLED_TTL_MILLIS,
                lease -> {
                    granted.add(lease.id());
                    lease.abandon();
                    client.startAfter(TRANSFER_DELAY_NANOS, () -> transferToNoAvail(client));
                });
    }

    private void transferToNoAvail(SimulatedApiClient client) {
        var leader = context.cluster().leader();
        var target = context.anyFollower();
        if (leader != null && target != null && !context.faults().hasEnded()) {
            context.faults().pause(target, OUTAGE_NANOS);
            var request = MoveLeaderRequest.newBuilder().setTargetID(target.id().value()).build();
            new UnaryCall(client, leader.address(), context.asRoot(), UnaryCall.TIMEOUT_NANOS)
                    .send(MaintenanceGrpc.getMoveLeaderMethod(), request, (_, _) -> {});
        }
    }

    /// Lets the deadline of a lease pass while no member can write to its disk.
    private void stallAnExpiry(SimulatedApiClient client) {
        RenewedLease.grant(
                context,
                client,
                STALLED_TTL_MILLIS,
                lease -> {
                    granted.add(lease.id());
                    lease.abandon();
                    context.faults().hangAllDisks(STALL_NANOS);
                    attach(client, lease.id()); // Only a write reveals the stall.
                });
    }

    private void grant(SimulatedApiClient client) {
        var ttlMillis = context.oneIn(3) ? 1_000 : context.random().nextLong(200, 1_600);
        RenewedLease.grant(
                context,
                client,
                ttlMillis,
                lease -> {
                    granted.add(lease.id());
                    if (isFinishing) {
                        lease.revoke(() -> running--);
                    } else {
                        attach(client, lease.id());
                        client.startAfter(
                                context.drawNanos(300), () -> use(client, lease, ttlMillis));
                    }
                });
    }

    private void use(SimulatedApiClient client, RenewedLease lease, long ttlMillis) {
        if (isFinishing || !lease.isRenewed()) {
            lease.revoke(() -> grant(client));
            return;
        }
        Runnable next = () -> use(client, lease, ttlMillis);
        switch (context.random().nextInt(8)) {
            case 0 -> attach(client, context.oneIn(3) ? 0 : lease.id());
            case 1, 2 -> timeToLive(client, context.any(granted));
            case 3 -> next = () -> lease.revoke(() -> grant(client));
            case 4 -> {
                renewLate(client, lease, ttlMillis);
                next = () -> grant(client);
            }
            default -> {
                lease.abandon();
                next = () -> grant(client);
            }
        }
        client.startAfter(context.drawNanos(200), next);
    }

    /// Renews it once, and once more at about the time that the leader expires it.
    private void renewLate(SimulatedApiClient client, RenewedLease lease, long ttlMillis) {
        lease.abandon();
        lease.sendRenewal();
        client.startAfter(
                MILLISECONDS.toNanos(ttlMillis) + context.drawNanos(20),
                () -> {
                    if (!isFinishing) {
                        lease.sendRenewal();
                    }
                });
    }

    private void attach(SimulatedApiClient client, long lease) {
        var key = ByteString.copyFromUtf8("leases/" + context.random().nextInt(KEYS));
        var put = PutRequest.newBuilder().setKey(key).setLease(lease).build();
        context.call(client, KVGrpc.getPutMethod(), put, (_, _) -> {});
    }

    private void timeToLive(SimulatedApiClient client, long lease) {
        var request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(context.oneIn(2)).build();
        context.call(client, LeaseGrpc.getLeaseTimeToLiveMethod(), request, (_, _) -> {});
    }

    @Override
    public void finish() {
        isFinishing = true;
    }

    @Override
    public List<String> pending() {
        return running > 0
                ? List.of("the last lease of a client")
                : granted.stream()
                        .filter(id -> context.ledger().store().lease(id) != null)
                        .map("the expiry of lease %x"::formatted)
                        .toList();
    }
}
