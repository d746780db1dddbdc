package io.balsa.server.kernel.lifecycle;

import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// Carries requests to the peer ports of other processes, where their [Supervisor] serves them.
@FunctionalInterface
public interface PeerNetwork {
    /// Calls every address that `name` resolves to now. Never blocks. Each call completes or fails
    /// within a few seconds, and one that fails may have been executed.
    ///
    /// @return the calls by address: at least one, which fails if the name cannot be resolved
    CompletableFuture<SortedMap<String, CompletableFuture<JoinResponse>>> callEach(
            Address name, JoinRequest request);
}
