/// Clients that are granted leases, and renew them, revoke them or let them expire.
@NullMarked
package io.balsa.simulator.workload.lease;

import org.jspecify.annotations.NullMarked;
