/// Traces writes from the client to all members and back, with OpenTelemetry.
///
/// Start with [io.balsa.server.features.tracing.Tracing]. docs/operate/tracing.md describes the
/// spans. None of this is created unless tracing is enabled.
@NullMarked
package io.balsa.server.features.tracing;

import org.jspecify.annotations.NullMarked;
