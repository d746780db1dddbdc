/// The files that a member contributes to `balsa debug`. None may hold a secret or a stored value.
///
/// Start with [ProcessDiagnostics].
@NullMarked
package io.balsa.server.features.debug;

import org.jspecify.annotations.NullMarked;
