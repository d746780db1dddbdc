package io.balsa.simulator.workload.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;

/// A long lease that is never renewed. Its client reads the remaining TTL at a follower, before and
/// after that member has fallen so far behind that it needs a snapshot.
final class IdleLease {
    private static final long TTL_MILLIS = 600_000;
    private static final long RETRY_MILLIS = 100;
    private static final int SNAPSHOT_ENTRIES = 10;
    private static final long ISOLATION_NANOS = MILLISECONDS.toNanos(400);

    /// What the lease would gain from the snapshot: the isolation is not counted anyway.
    private static final long AGE_NANOS = MILLISECONDS.toNanos(600);

    private final WorkloadContext context;
    private final SimulatedApiClient client;

    IdleLease(WorkloadContext context) {
        this.context = context;
        this.client = context.cluster().newClient("idle lease holder");
        context.settings().overrides().put("snapshot.entries_max", "" + SNAPSHOT_ENTRIES);
        context.settings().overrides().put("internal.log_retention_entries", "0");
    }

    void start() {
        var request = GrantLeaseRequest.newBuilder().setTtlMs(TTL_MILLIS).build();
        context.call(
                client,
                LeaseServiceGrpc.getGrantMethod(),
                request,
                (lease, _) -> {
                    if (lease == null) {
                        retry(this::start);
                    } else {
                        client.startAfter(AGE_NANOS, () -> strandAFollower(lease.getId()));
                    }
                });
    }

    private void strandAFollower(long lease) {
        var follower = context.anyFollower();
        if (follower == null) {
            retry(() -> strandAFollower(lease));
            return;
        }
        readTtl(
                lease,
                follower,
                () -> {
                    context.faults().isolate(follower, ISOLATION_NANOS);
                    fillLog();
                    client.startAfter(ISOLATION_NANOS, () -> readTtl(lease, follower, () -> {}));
                });
    }

    private void fillLog() {
        var leader = context.cluster().leader();
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("leases/filler")).build();
        for (var entry = 0; leader != null && entry < SNAPSHOT_ENTRIES; entry++) {
            callTo(leader).send(KVGrpc.getPutMethod(), put, (_, _) -> {});
        }
    }

    private void readTtl(long lease, SimulatedServer member, Runnable then) {
        var request = LeaseStatusRequest.newBuilder().setId(lease).build();
        callTo(member).send(LeaseServiceGrpc.getStatusMethod(), request, (_, _) -> then.run());
    }

    private UnaryCall callTo(SimulatedServer member) {
        return new UnaryCall(client, member.address(), context.asRoot(), UnaryCall.TIMEOUT_NANOS);
    }

    private void retry(Runnable step) {
        if (!context.faults().hasEnded()) {
            client.startAfter(context.drawNanos(RETRY_MILLIS), step);
        }
    }
}
