/// Starts a member: runs the preflight checks, then opens all components in order.
///
/// Start with [StartupSequence] and [Preflight].
@NullMarked
package io.balsa.server.main.startup;

import org.jspecify.annotations.NullMarked;
