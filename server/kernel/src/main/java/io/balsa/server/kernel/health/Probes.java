package io.balsa.server.kernel.health;

import io.balsa.server.kernel.health.ReadinessProbe.CheckResults;

/// What tells whether this member works.
///
/// @param results counts the outcomes of the health routes
public record Probes(
        ReadinessProbe readiness,
        LeaderPresence leader,
        DiskProbe disk,
        ApplyProbe apply,
        CheckResults results) {}
