package io.balsa.server.api.etcd;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;

/// Ends calls with the header `hasleader: true` when this member knows no leader. Their clients
/// then try another member.
public final class LeaderRequirement implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final BooleanSupplier hasLeader;
    private final Set<ServerCall<?, ?>> streams = ConcurrentHashMap.newKeySet();

    /// Since when there is no leader, of `System.nanoTime`. Of the clock's thread.
    private long lostSince;

    private boolean isLost;

    /// @param hasLeader does this member know a leader?
    /// @param patienceNanos how long streams continue without a leader, so that an election does
    ///   not end them
    public LeaderRequirement(
            BooleanSupplier hasLeader, long patienceNanos, ScheduledExecutorService clock) {
        this.hasLeader = hasLeader;
        var delay = Math.max(1, patienceNanos / 4);
        var _ = clock.scheduleWithFixedDelay(() -> look(patienceNanos), delay, delay, NANOSECONDS);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!"true".equals(headers.get(HEADER))) {
            return next.startCall(call, headers);
        }
        if (!hasLeader.getAsBoolean()) {
            call.close(EtcdErrors.NO_LEADER, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (call.getMethodDescriptor().getType() == MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        streams.add(call);
        return new Ending<>(next.startCall(call, headers), () -> streams.remove(call));
    }

    private void look(long patienceNanos) {
        var now = System.nanoTime();
        if (hasLeader.getAsBoolean()) {
            isLost = false;
        } else if (!isLost) {
            isLost = true;
            lostSince = now;
        } else if (now - lostSince >= patienceNanos) {
            streams.forEach(call -> call.close(EtcdErrors.NO_LEADER, new Metadata()));
        }
    }

    /// Tells when a call is over.
    private static final class Ending<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Runnable onEnd;

        Ending(ServerCall.Listener<Q> listener, Runnable onEnd) {
            super(listener);
            this.onEnd = onEnd;
        }

        @Override
        public void onCancel() {
            onEnd.run();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            onEnd.run();
            super.onComplete();
        }
    }
}
