package io.balsa.server.main.startup;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.peer.PeerPort;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.config.ServerConfig;
import io.grpc.ServerServiceDefinition;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A member that has opened its ports.
///
/// @param transport connects it to its peers
/// @param clientPorts its listeners for clients and metrics, and their APIs
/// @param services its gRPC services for clients
/// @param clientAddress its client address, with the bound port; 0 for none
/// @param peerAddress its peer listen address; the port is 0 for none
/// @param ready completes when it can serve requests, and lists its own name and URLs
/// @param reload applies a changed configuration to the member and its ports
public record ServingMember(
        Kernel kernel,
        PeerPort transport,
        OpenResources clientPorts,
        List<ServerServiceDefinition> services,
        Address clientAddress,
        Address peerAddress,
        CompletableFuture<Void> ready,
        Consumer<ServerConfig> reload) {
    public ServingMember {
        services = List.copyOf(services);
    }
}
