package io.balsa.server.startup;

import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.health.DiskProbe;
import io.balsa.server.health.Readiness;
import io.balsa.server.lease.Leases;
import io.balsa.server.metrics.ServerMetrics;
import io.balsa.server.pipeline.MembershipRequests;
import io.balsa.server.pipeline.Pipeline;
import io.balsa.server.pipeline.StoreRequests;
import io.balsa.server.tracing.Tracing;
import io.balsa.server.watch.WatchHub;

import org.jspecify.annotations.Nullable;

/// Everything that the ports of a member serve.
///
/// @param disk checks the disk
/// @param readiness checks whether a linearizable read can be served
/// @param tracing null if writes are not traced
record MemberServices(
        Gate gate,
        StoreRequests requests,
        MembershipRequests membership,
        WatchHub watches,
        Leases leases,
        ServerMetrics metrics,
        DiskProbe disk,
        Readiness readiness,
        @Nullable Tracing tracing) {

    ReplicatedStore store() {
        return requests.store();
    }

    Pipeline pipeline() {
        return gate.pipeline();
    }
}
