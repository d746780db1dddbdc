package io.balsa.client.internal;

import io.balsa.client.Endpoint;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;

import java.util.List;
import java.util.concurrent.Executor;

/// Replaces a client's sockets: the members run in this process, embedded or simulated.
///
/// @param reachesAllMembers false if every channel leads to the same member, which then forwards
///   requests to its peers
public record InProcessTransport(Connector connector, boolean reachesAllMembers) {
    /// Opens channels to members in this process.
    @FunctionalInterface
    public interface Connector {
        /// Opens a channel that does not retry calls.
        ///
        /// @param interceptors to be applied to every call, the last one first
        /// @param callbacks the client's threads, on which the listeners of calls may block
        ManagedChannel connect(
                Endpoint member, List<ClientInterceptor> interceptors, Executor callbacks);
    }
}
