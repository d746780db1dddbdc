package io.balsa.simulator.workload.backup;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.backup.BackupFile;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// One call of `Maintenance.Snapshot`, by a client that may be slow or give up.
public final class Download extends ClientCall.Listener<SnapshotResponse> {
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(2);

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final ClientCall<SnapshotRequest, SnapshotResponse> call;
    private final Consumer<@Nullable BackupFile> onEnd;
    private final boolean isSlow;
    private ByteString bytes = ByteString.EMPTY;

    /// @param onEnd receives null if the download failed
    public Download(
            WorkloadContext context,
            SimulatedApiClient client,
            String address,
            Consumer<@Nullable BackupFile> onEnd) {
        var options = CallOptions.DEFAULT.withDeadline(client.deadlineAfter(TIMEOUT_NANOS));
        this.context = context;
        this.client = client;
        this.call = client.channel(address).newCall(MaintenanceGrpc.getSnapshotMethod(), options);
        this.onEnd = onEnd;
        this.isSlow = context.oneIn(3);
    }

    public void start() {
        call.start(this, context.asRoot());
        call.sendMessage(SnapshotRequest.getDefaultInstance());
        call.halfClose();
        requestNext();
        if (context.oneIn(5)) {
            client.startAfter(
                    context.drawNanos(5), () -> call.cancel("the operator gives up", null));
        }
    }

    private void requestNext() {
        client.startAfter(isSlow ? context.drawNanos(100) : 0, () -> call.request(1));
    }

    @Override
    public void onMessage(SnapshotResponse part) {
        bytes = bytes.concat(part.getBlob());
        requestNext();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        context.world().count("backups: a download ended with " + status.getCode());
        onEnd.accept(status.isOk() ? new BackupFile(bytes) : null);
    }
}
