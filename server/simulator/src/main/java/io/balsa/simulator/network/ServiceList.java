package io.balsa.simulator.network;

import io.grpc.Context;
import io.grpc.InternalServer;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;

import java.util.List;
import java.util.concurrent.TimeUnit;

/// The services of a port. It is a gRPC [Server] only because the reflection service looks for one
/// in the context of its calls; the life cycle of the port is up to [ClientNetwork].
final class ServiceList extends Server {
    private final List<ServerServiceDefinition> services;

    ServiceList(List<ServerServiceDefinition> services) {
        this.services = List.copyOf(services);
    }

    /// The context in which a call starts.
    Context context() {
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
