package io.balsa.server.api.etcd;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.service.backup.BackupRequests;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.SnapshotResponse;
import io.grpc.Status;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Streams a snapshot as fast as its client reads. The client must sustain a minimum rate, because
/// the snapshot pins a point-in-time view in memory.
final class SnapshotStream extends OutputStream implements BackupRequests.Download {
    private static final int PART_BYTES = 1 << 16;

    /// How far a client may fall behind [#SLOWEST_BYTES_PER_SECOND].
    private static final long GRACE_NANOS = SECONDS.toNanos(60);

    private static final long SLOWEST_BYTES_PER_SECOND = 1 << 18;

    private final ServerStream<SnapshotResponse> client;
    private final Supplier<ResponseHeader> header;
    private final ServiceRuntime runtime;
    private volatile CompletableFuture<Boolean> wakeUp = new CompletableFuture<>();
    private long startNanos;
    private long sentBytes;
    private long leftBytes;

    SnapshotStream(ServerStream<SnapshotResponse> client, Supplier<ResponseHeader> header) {
        this.runtime = client.runtime();
        this.client = client;
        this.header = header;
        client.onReady(this::wake);
        client.onCancel(this::wake);
    }

    private void wake() {
        wakeUp.complete(true);
    }

    @Override
    public void fail(Throwable failure) {
        client.fail(failure);
    }

    @Override
    public void send(SnapshotWriter snapshot) {
        try {
            startNanos =
                    runtime.scheduler().nanoTime(); // Sorting does not count against the client.
            leftBytes = snapshot.bytes();
            var parts = new BufferedOutputStream(this, PART_BYTES);
            snapshot.writeTo(parts);
            parts.flush();
            client.complete();
        } catch (IOException given) {
            if (!client.isCancelled()) {
                client.fail(
                        Status.DEADLINE_EXCEEDED.withDescription(given.getMessage()).asException());
            }
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        awaitClient();
        sentBytes += count;
        leftBytes -= count;
        client.send(
                SnapshotResponse.newBuilder()
                        .setHeader(header.get())
                        .setRemainingBytes(leftBytes)
                        .setBlob(ByteString.copyFrom(bytes, offset, count))
                        .setVersion(EtcdMaintenance.VERSION)
                        .build());
    }

    private void awaitClient() throws IOException {
        var allowed = GRACE_NANOS + SECONDS.toNanos(sentBytes / SLOWEST_BYTES_PER_SECOND);
        while (true) {
            var next = new CompletableFuture<Boolean>();
            wakeUp = next; // Before the checks, so that no wake-up is missed.
            if (client.isReady()) {
                return;
            }
            var left = startNanos + allowed - runtime.scheduler().nanoTime();
            if (client.isCancelled() || left <= 0) {
                throw new IOException("balsa: the client is reading the snapshot too slowly");
            }
            runtime.await(runtime.scheduler().completeOnTimeout(next, false, left));
        }
    }
}
