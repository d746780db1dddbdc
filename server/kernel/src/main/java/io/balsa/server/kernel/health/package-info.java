/// The health of the cluster, and the health checks of one member.
///
/// Start with [HealthMonitor] for the cluster, and with [ReadinessProbe], [ApplyProbe] and
/// [DiskProbe] for the member.
@NullMarked
package io.balsa.server.kernel.health;

import org.jspecify.annotations.NullMarked;
