package io.balsa.server.telemetry.metrics;

import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.ClusterHealth.Status;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// The cluster's verdict on its health. All meters of one scrape show the same verdict.
final class HealthMeters {
    private final MeterRegistry registry;

    private volatile Supplier<ClusterHealth> source = ClusterHealth::getDefaultInstance;
    private volatile ClusterHealth verdict = ClusterHealth.getDefaultInstance();

    HealthMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    void bind(Supplier<ClusterHealth> verdicts) {
        source = verdicts;
        for (var status : List.of(Status.HEALTHY, Status.DEGRADED, Status.UNAVAILABLE)) {
            gauge(
                    "balsa_health_status",
                    "1 for the current health of the cluster, 0 for the others",
                    tag("status", status),
                    health -> health.getStatus() == status ? 1 : 0);
        }
        for (var kind :
                EnumSet.complementOf(EnumSet.of(Kind.KIND_UNSPECIFIED, Kind.UNRECOGNIZED))) {
            gauge(
                    "balsa_health_problems",
                    "current problems of the cluster",
                    tag("kind", kind),
                    health ->
                            health.getProblemsList().stream()
                                    .filter(each -> each.getKind() == kind)
                                    .count());
        }
        gauge(
                "balsa_health_failures_tolerated",
                "voters that can fail before the cluster loses its quorum",
                Tags.empty(),
                ClusterHealth::getFailuresTolerated);
        gauge(
                "balsa_health_from_leader",
                "1 if the leader computed the verdict, 0 if it is only this member's view",
                Tags.empty(),
                health -> health.getLeader() == health.getComputedBy() ? 1 : 0);
    }

    /// Call it before each scrape.
    void refresh() {
        verdict = source.get();
    }

    private static Tags tag(String name, Enum<?> value) {
        return Tags.of(name, value.name().toLowerCase(Locale.ROOT));
    }

    private void gauge(String name, String what, Tags tags, ToLongFunction<ClusterHealth> value) {
        Gauge.builder(name, () -> value.applyAsLong(verdict))
                .description(what)
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }
}
