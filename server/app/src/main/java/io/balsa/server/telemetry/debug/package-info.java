/// The files that a member contributes to `balsa debug`. None may hold a secret or a stored value.
///
/// Start with [ProcessDiagnostics].
@NullMarked
package io.balsa.server.telemetry.debug;

import org.jspecify.annotations.NullMarked;
