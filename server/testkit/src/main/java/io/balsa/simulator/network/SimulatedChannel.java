package io.balsa.simulator.network;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.TimeUnit;

/// A gRPC channel to one client port. It connects for a call if it has no connection.
public final class SimulatedChannel extends ManagedChannel {
    private final ClientNetwork network;
    private final ClientProcess caller;
    private final String address;
    private final Channel intercepted;
    private @Nullable Connection connection;
    private boolean isShutdown;

    /// @param interceptors applied to every call, the last one first
    public SimulatedChannel(
            ClientNetwork network,
            ClientProcess caller,
            String address,
            List<ClientInterceptor> interceptors) {
        this.intercepted = ClientInterceptors.intercept(new Plain(), interceptors);
        this.network = network;
        this.caller = caller;
        this.address = address;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return intercepted.newCall(method, options);
    }

    private final class Plain extends Channel {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new SimulatedClientCall<>(SimulatedChannel.this, method, options);
        }

        @Override
        public String authority() {
            return address;
        }
    }

    /// Null if the connection is refused.
    @Nullable Connection connect() {
        if (connection == null || !connection.acceptsCalls()) {
            var canConnect = !isShutdown && caller.process().control().isAlive();
            connection = canConnect ? network.connect(caller, address) : null;
        }
        return connection;
    }

    ClientNetwork network() {
        return network;
    }

    ClientProcess caller() {
        return caller;
    }

    @Override
    public String authority() {
        return address;
    }

    @Override
    public ConnectivityState getState(boolean requestConnection) {
        if (isShutdown) {
            return ConnectivityState.SHUTDOWN;
        }
        return connection != null && connection.acceptsCalls()
                ? ConnectivityState.READY
                : ConnectivityState.IDLE;
    }

    @Override
    public ManagedChannel shutdown() {
        isShutdown = true;
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        if (connection != null) {
            connection.reset();
        }
        return shutdown();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isShutdown;
    }
}
