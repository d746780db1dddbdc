package io.balsa.server.api.etcd;

import io.balsa.server.kernel.health.LeaderPresence;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Fails calls with the header `hasleader: true` when this member has no leader. Their clients then
/// try another member.
public final class LeaderRequirement implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final LeaderPresence leader;
    private final Set<ServerCall<?, ?>> streams =
            Collections.synchronizedSet(new LinkedHashSet<>());

    public LeaderRequirement(LeaderPresence leader) {
        this.leader = leader;
        leader.whileLost(() ->
                List.copyOf(streams)
                        .forEach(call -> call.close(EtcdErrors.NO_LEADER, new Metadata())));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!"true".equals(headers.get(HEADER))) {
            return next.startCall(call, headers);
        }
        var isUnary = call.getMethodDescriptor().getType() == MethodType.UNARY;
        if (!leader.hasLeader()) {
            call.close(isUnary ? EtcdErrors.NO_LEADER : streamRejection(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (isUnary) {
            return next.startCall(call, headers);
        }
        streams.add(call);
        return new Ending<>(next.startCall(call, headers), () -> streams.remove(call));
    }

    /// etcd's Go client resumes a watch after any `UNAVAILABLE` except "no leader", after which
    /// Kubernetes lists all objects again. A restart must not cause that, and in etcd it does not:
    /// its client port is open only from the first leader until before the leadership transfer.
    private Status streamRejection() {
        if (leader.isStopping()) {
            return EtcdErrors.SERVER_STOPPED;
        }
        return leader.isStarting() ? EtcdErrors.STARTING : EtcdErrors.NO_LEADER;
    }

    /// Runs a callback when the call ends.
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
