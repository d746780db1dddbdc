package io.balsa.client.watch;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.GrpcFailures;
import io.balsa.client.call.SerialExecutor;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// Tells a silent member from one that has no events to send, by calling it every second.
///
/// gRPC sends keepalive pings at most every 10 s, and a member that has stopped applying entries
/// still acknowledges them. The call is an empty transaction, which needs no permission.
final class Heartbeat {
    static final long INTERVAL_NANOS = SECONDS.toNanos(1);

    private final CallContext callContext;
    private final SerialExecutor executor;
    private final Channel member;
    private final Endpoint endpoint;
    private boolean isStopped;

    Heartbeat(CallContext callContext, SerialExecutor executor, Channel member, Endpoint endpoint) {
        this.callContext = callContext;
        this.executor = executor;
        this.member = member;
        this.endpoint = endpoint;
    }

    /// @param listener receives the failure of each heartbeat; null if the member has responded
    void start(Consumer<@Nullable CallFailure> listener) {
        if (isStopped) {
            return;
        }
        var timeout = callContext.options().attemptTimeout().toNanos();
        var options =
                CallOptions.DEFAULT
                        .withExecutor(executor)
                        .withDeadline(callContext.runtime().deadlineAfter(timeout));
        var call = member.newCall(KVGrpc.getTxnMethod(), options);
        call.start(
                new ClientCall.Listener<TxnResponse>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!isStopped) {
                            listener.accept(failure(status, trailers));
                            executor.executeAfter(INTERVAL_NANOS, () -> start(listener));
                        }
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(TxnRequest.getDefaultInstance());
        call.halfClose();
    }

    void stop() {
        isStopped = true;
    }

    /// A member that rejects the call for its load or for the client's login is not silent.
    private @Nullable CallFailure failure(Status status, Metadata trailers) {
        if (status.isOk()) {
            return null;
        }
        var failure = GrpcFailures.of(status.asException(trailers), endpoint, false);
        return switch (failure.reason()) {
            case OVERLOADED, LOGIN_EXPIRED -> null;
            case UNSUPPORTED -> failure;
            default -> failure.reason().isTransient() ? failure : null;
        };
    }
}
