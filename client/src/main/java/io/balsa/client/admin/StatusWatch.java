package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.call.Connections;
import io.balsa.client.call.GrpcFailures;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A watch on a member's status. A slow listener misses intermediate states, but never the latest
/// one.
public final class StatusWatch implements AutoCloseable {
    private final ClientCall<?, ?> call;
    private final CompletableFuture<Void> end;

    private StatusWatch(ClientCall<?, ?> call, CompletableFuture<Void> end) {
        this.call = call;
        this.end = end;
    }

    static StatusWatch start(
            Connections connections, Endpoint member, Consumer<MemberStatus> listener) {
        var call =
                connections
                        .toOnly(member)
                        .newCall(AdminServiceGrpc.getWatchMethod(), CallOptions.DEFAULT);
        var end = new CompletableFuture<Void>();
        ClientCalls.asyncServerStreamingCall(
                call, WatchRequest.getDefaultInstance(), new Listening(member, listener, end));
        return new StatusWatch(call, end);
    }

    /// Completes when the watch ends: normally if it was closed, with a [CallFailure] if the member
    /// closed it or the connection was lost.
    public CompletableFuture<Void> end() {
        return end.copy();
    }

    @Override
    public void close() {
        end.complete(null);
        call.cancel("the watch was closed", null);
    }

    private record Listening(
            Endpoint member, Consumer<MemberStatus> listener, CompletableFuture<Void> end)
            implements StreamObserver<io.balsa.wire.v1.MemberStatus> {
        @Override
        public void onNext(io.balsa.wire.v1.MemberStatus status) {
            listener.accept(AdminMessages.status(status));
        }

        @Override
        public void onError(Throwable thrown) {
            end.completeExceptionally(GrpcFailures.of(thrown, member, false));
        }

        @Override
        public void onCompleted() {
            end.completeExceptionally(
                    new CallFailure(
                            FailureReason.STOPPED,
                            "%s: the member closed the watch".formatted(member),
                            false));
        }
    }
}
