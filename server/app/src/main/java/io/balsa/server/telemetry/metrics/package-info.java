/// A member's Prometheus metrics. They include the names that dashboards of the OpenRaft and
/// SurrealKV store use, and those of `raft-micrometer`.
///
/// Start with [ServerMetrics]. docs/operate/metrics.md explains each metric.
@NullMarked
package io.balsa.server.telemetry.metrics;

import org.jspecify.annotations.NullMarked;
