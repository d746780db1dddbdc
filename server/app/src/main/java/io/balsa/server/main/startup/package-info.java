/// Starts a member. [Wiring] is the list of its parts, for a process and for the simulator alike.
///
/// In a process, the supervisor acts through [ProcessPlatform], which runs the [Preflight] checks
/// and opens the data directory. [MemberPorts] then opens the ports around the wiring.
@NullMarked
package io.balsa.server.main.startup;

import org.jspecify.annotations.NullMarked;
