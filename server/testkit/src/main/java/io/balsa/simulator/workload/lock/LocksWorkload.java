package io.balsa.simulator.workload.lock;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.lease.OpenCall;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.LockResponse;
import io.balsa.wire.etcd.UnlockRequest;
import io.grpc.Status;

import java.util.List;
import java.util.function.Consumer;

/// Contenders for one lock.
public final class LocksWorkload implements Workload {
    private static final ByteString NAME = ByteString.copyFromUtf8("locks");

    private final WorkloadContext context;
    private final LockContenders<LockResponse> contenders;
    private boolean isFinishing;

    public LocksWorkload(WorkloadContext context) {
        this.context = context;
        this.contenders = new LockContenders<>(context, new Api(), NAME, "contender");
        if (context.oneIn(4)) {
            // Members then reject reads of waiters.
            context.settings().overrides().put("internal.reads_max", "2");
        }
    }

    private final class Api implements LockApi<LockResponse> {
        @Override
        public OpenCall<?, LockResponse> acquire(
                SimulatedApiClient client,
                long lease,
                Consumer<LockResponse> onGranted,
                Consumer<Status> onFailure) {
            var call =
                    new OpenCall<>(context, client, LockGrpc.getLockMethod(), onGranted, onFailure);
            call.sendOnly(LockRequest.newBuilder().setName(NAME).setLease(lease).build());
            return call;
        }

        @Override
        public void holdAndRelease(
                SimulatedApiClient client, LockResponse grant, Consumer<Status> onReleased) {
            var unlock = UnlockRequest.newBuilder().setKey(grant.getKey()).build();
            client.startAfter(
                    context.drawNanos(isFinishing ? 5 : 200),
                    () ->
                            context.call(
                                    client,
                                    LockGrpc.getUnlockMethod(),
                                    unlock,
                                    (_, status) -> onReleased.accept(status)));
        }
    }

    @Override
    public void start() {
        contenders.start();
    }

    @Override
    public void finish() {
        isFinishing = true;
        contenders.finish();
    }

    @Override
    public List<String> pending() {
        return contenders.pending().toList();
    }
}
