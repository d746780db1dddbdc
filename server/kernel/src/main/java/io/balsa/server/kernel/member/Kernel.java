package io.balsa.server.kernel.member;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.health.Probes;
import io.balsa.server.kernel.health.SteppingAside;
import io.balsa.server.kernel.join.JoinRequests;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.lock.Locks;
import io.balsa.server.kernel.membership.MemberPublication;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.snapshot.SnapshotRequests;
import io.balsa.server.kernel.space.AutomaticCompaction;
import io.balsa.server.kernel.space.CompactionLog;
import io.balsa.server.kernel.space.UpkeepTask;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.time.TimeMarker;
import io.balsa.server.kernel.watch.WatchHub;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The running services of one member, without its ports and its features. Thread-safe.
///
/// The wiring in `main` starts the services, and collects them here for the APIs, the features and
/// the supervisor.
///
/// @param cluster the cluster id
/// @param removed completes when this member learns that it was removed from its cluster, on a
///   thread that must not be blocked
/// @param failure completes with the cause as soon as the member can no longer serve. It must then
///   be shut down, so that the others take over
public record Kernel(
        long cluster,
        ServiceRuntime runtime,
        ManagedMember<LazyResult> node,
        KvStore replica,
        ReplicatedStore store,
        // Requests
        Pipeline pipeline,
        Login login,
        StoreRequests requests,
        WatchHub watches,
        LeaseRequests leases,
        Locks locks,
        SnapshotRequests snapshots,
        // Members
        MembershipRequests membership,
        JoinRequests joins,
        MemberPublication publication,
        // Time and space
        TimeMarker time,
        AutomaticCompaction compaction,
        CompactionLog compactions,
        UpkeepTask upkeep,
        // Health
        Probes probes,
        HealthMonitor health,
        SteppingAside steppingAside,
        // The end
        GracefulShutdown shutdown,
        CompletableFuture<Void> removed,
        CompletableFuture<Throwable> failure) {

    /// Lets it vote and follow a leader. Until then, no other member can change its data.
    public void listenToPeers() {
        node.switches().receive(true);
    }

    /// Lets it campaign. A sole voter leads at once, without waiting for an election timeout.
    public void allowElections() {
        node.switches().elect(true);
        var state = node.state();
        if (state.membership().voters().equals(Set.of(state.member()))) {
            node.trigger().elect(false);
        }
    }

    /// Completes when the member should accept connections of clients.
    public CompletableFuture<?> readyForConnections() {
        return new RestartCatchUp(node, store, runtime.scheduler()).await();
    }
}
