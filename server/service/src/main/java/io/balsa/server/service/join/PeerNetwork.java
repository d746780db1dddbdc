package io.balsa.server.service.join;

import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// Carries requests to the peer ports of other processes, where [JoinRequests] or a
/// [ClusterDiscovery] serves them. Never blocks.
public interface PeerNetwork {
    /// Completes or fails within a few seconds. A request that fails may have been executed.
    CompletableFuture<JoinResponse> call(Address peer, JoinRequest request);

    /// Calls every address that `name` resolves to now.
    ///
    /// @return the calls by address: at least one, which fails if the name cannot be resolved
    CompletableFuture<SortedMap<String, CompletableFuture<JoinResponse>>> callEach(
            Address name, JoinRequest request);
}
