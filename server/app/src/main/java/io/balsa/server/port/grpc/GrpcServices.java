package io.balsa.server.port.grpc;

import io.grpc.Context;
import io.grpc.InternalServer;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.netty.util.AsciiString;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The gRPC services of a listener. It is a [Server] only because the reflection service looks for
/// one in the context of its calls; it has no life cycle.
public final class GrpcServices extends Server {
    private final List<ServerServiceDefinition> services;
    private final Map<AsciiString, ServerMethodDefinition<?, ?>> byPath = new HashMap<>();

    public GrpcServices(List<ServerServiceDefinition> services) {
        this.services = List.copyOf(services);
        for (var service : services) {
            for (var method : service.getMethods()) {
                var name = method.getMethodDescriptor().getFullMethodName();
                byPath.put(AsciiString.cached("/" + name), method);
            }
        }
    }

    /// The method at a path such as `/etcdserverpb.KV/Put`, or null.
    public @Nullable ServerMethodDefinition<?, ?> method(CharSequence path) {
        return byPath.get(AsciiString.of(path));
    }

    /// The context in which a call starts.
    public Context context() {
        return Context.ROOT.withValue(InternalServer.SERVER_CONTEXT_KEY, this);
    }

    @Override
    public List<ServerServiceDefinition> getImmutableServices() {
        return services;
    }

    @Override
    public Server start() {
        return this;
    }

    @Override
    public Server shutdown() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Server shutdownNow() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void awaitTermination() {
        throw new UnsupportedOperationException();
    }
}
