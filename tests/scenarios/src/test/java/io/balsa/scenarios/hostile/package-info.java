/// One user attacks three real members in every known way at once, while another one holds a lock,
/// renews leases, watches and writes. The honest user must not notice more than some latency.
///
/// Start with [Scenario], which runs the phases. [Attack] lists what the hostile user does, in a
/// process of its own ([Attacker]); [HonestUser] records latencies and violations. Everything goes
/// through the client port. [HostilePeerIT] attacks the peer port.
@NullMarked
package io.balsa.scenarios.hostile;

import org.jspecify.annotations.NullMarked;
