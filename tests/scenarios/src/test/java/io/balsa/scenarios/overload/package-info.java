/// Clients that try to exhaust the memory, CPU or file descriptors of members, while honest clients
/// must still be served.
///
/// Start with [MemoryLimitsTest]. [MemoryAttack] lists the attacks, and [HonestClients] measures
/// what others notice. [HostileLoadTest] is the soak test.
@NullMarked
package io.balsa.scenarios.overload;

import org.jspecify.annotations.NullMarked;
