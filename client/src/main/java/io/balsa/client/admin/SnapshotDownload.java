package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.GrpcFailures;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/// A snapshot download in progress. Thread-safe.
public final class SnapshotDownload {
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile long receivedBytes;
    private volatile long leftBytes;

    private SnapshotDownload() {}

    /// @param ready the transfer begins when this completes, and fails if this does
    static SnapshotDownload start(
            CallContext callContext, Endpoint member, OutputStream to, CompletableFuture<?> ready) {
        var download = new SnapshotDownload();
        var unused =
                ready.thenRun(() -> download.transfer(callContext, member, to))
                        .exceptionally(failure -> {
                            download.end.completeExceptionally(failure.getCause());
                            return null;
                        });
        return download;
    }

    private void transfer(CallContext callContext, Endpoint member, OutputStream to) {
        var call =
                callContext
                        .connections()
                        .toOnly(member)
                        .newCall(MaintenanceGrpc.getSnapshotMethod(), CallOptions.DEFAULT);
        callContext
                .runtime()
                .start(() -> {
                    try {
                        var parts =
                                ClientCalls.blockingServerStreamingCall(
                                        call, SnapshotRequest.getDefaultInstance());
                        for (var received = 0L; parts.hasNext(); ) {
                            var part = parts.next();
                            part.getBlob().writeTo(to);
                            received += part.getBlob().size();
                            receivedBytes = received;
                            leftBytes = part.getRemainingBytes();
                        }
                        end.complete(null);
                    } catch (StatusRuntimeException failure) {
                        end.completeExceptionally(GrpcFailures.of(failure, member, false));
                    } catch (IOException | RuntimeException failure) {
                        // Otherwise the member would wait for a timeout, and serve no other
                        // snapshot meanwhile.
                        call.cancel("the snapshot cannot be written", failure);
                        end.completeExceptionally(failure);
                    }
                });
    }

    /// Completes when the whole snapshot has been written. Fails with a [CallFailure] if the stream
    /// breaks, or with the exception from the output stream.
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    /// The number of bytes received so far.
    public long receivedBytes() {
        return receivedBytes;
    }

    /// The total size in bytes; 0 until the first chunk has arrived.
    public long bytes() {
        return receivedBytes + leftBytes;
    }
}
