/// Starts a member: checks the machine, then opens all parts in order.
///
/// Start with [StartupSequence]. [Preflight] checks the machine first.
@NullMarked
package io.balsa.server.startup;

import org.jspecify.annotations.NullMarked;
