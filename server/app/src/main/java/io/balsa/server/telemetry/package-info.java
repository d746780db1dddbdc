/// Observability: `logging`, Prometheus `metrics` and OpenTelemetry `tracing`.
@NullMarked
package io.balsa.server.telemetry;

import org.jspecify.annotations.NullMarked;
