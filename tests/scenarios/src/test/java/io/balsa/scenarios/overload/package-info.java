/// Clients that try to exhaust the memory, CPU or file descriptors of members, while honest clients
/// must still be served.
///
/// Start with [MemoryLimitsIT]. [MemoryAttack] lists the attacks, and [HonestClients] measures what
/// others notice. [HostileLoadIT] is the soak test.
@NullMarked
package io.balsa.scenarios.overload;

import org.jspecify.annotations.NullMarked;
