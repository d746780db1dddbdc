package io.balsa.server.api.etcd;

import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.protobuf.ByteString;

import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.service.backup.BackupRequests;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.wire.etcd.SnapshotResponse;
import io.grpc.Status;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/// Streams a snapshot as fast as its client reads, however slowly. A client that stops reading is
/// cut off, because the snapshot keeps disk space from being freed.
final class SnapshotStream extends OutputStream implements BackupRequests.Download {
    private static final int PART_BYTES = 1 << 16;

    private static final long STALL_MINUTES_MAX = 5;

    private final ServerStream<SnapshotResponse> client;
    private final ServiceRuntime runtime;
    private volatile CompletableFuture<Boolean> wakeUp = new CompletableFuture<>();
    private long leftBytes;

    SnapshotStream(ServerStream<SnapshotResponse> client) {
        this.runtime = client.runtime();
        this.client = client;
        client.onReady(this::wake);
        client.onCancel(this::wake);
    }

    private static final class StalledException extends IOException {
        private static final long serialVersionUID = 1;

        StalledException() {
            super(
                    "balsa: the client has not read any of the snapshot for %d minutes"
                            .formatted(STALL_MINUTES_MAX));
        }
    }

    private void wake() {
        wakeUp.complete(true);
    }

    @Override
    public void fail(Throwable failure) {
        client.fail(failure);
    }

    @Override
    public void send(SnapshotWriter snapshot) throws IOException {
        try {
            leftBytes = snapshot.bytes();
            var parts = new BufferedOutputStream(this, PART_BYTES);
            snapshot.writeTo(parts);
            parts.flush();
            client.complete();
        } catch (StalledException stalled) {
            if (!client.isCancelled()) {
                client.fail(
                        Status.DEADLINE_EXCEEDED
                                .withDescription(stalled.getMessage())
                                .asException());
            }
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        for (var sent = 0; sent < count; sent += PART_BYTES) {
            sendPart(bytes, offset + sent, Math.min(PART_BYTES, count - sent));
        }
    }

    private void sendPart(byte[] bytes, int offset, int count) throws IOException {
        awaitClient();
        leftBytes -= count;
        client.send(
                SnapshotResponse.newBuilder()
                        .setRemainingBytes(leftBytes)
                        .setBlob(ByteString.copyFrom(bytes, offset, count))
                        .setVersion(EtcdMaintenance.MINOR_VERSION)
                        .build());
    }

    private void awaitClient() throws IOException {
        var deadline = runtime.scheduler().nanoTime() + MINUTES.toNanos(STALL_MINUTES_MAX);
        while (true) {
            var next = new CompletableFuture<Boolean>();
            wakeUp = next; // Before the checks, so that no wake-up is missed.
            if (client.isReady()) {
                return;
            }
            var left = deadline - runtime.scheduler().nanoTime();
            if (client.isCancelled() || left <= 0) {
                throw new StalledException();
            }
            runtime.await(runtime.scheduler().completeOnTimeout(next, false, left));
        }
    }
}
