package io.balsa.server.startup;

import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.health.Readiness;
import io.balsa.server.service.lease.Leases;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.store.ReplicatedStore;
import io.balsa.server.service.watch.WatchHub;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.balsa.server.telemetry.tracing.Tracing;

import org.jspecify.annotations.Nullable;

/// The services behind a member's ports.
///
/// @param disk checks the disk
/// @param readiness checks whether a linearizable read can be served
/// @param tracing null if writes are not traced
record MemberServices(
        PipelineComponents components,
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
        return components.pipeline();
    }
}
