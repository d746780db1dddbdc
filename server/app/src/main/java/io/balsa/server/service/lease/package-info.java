/// Leases, for all APIs.
///
/// Start at [Leases], which grants, renews and revokes them. The store holds them, and knows no
/// time. A `LeaseClock` knows when each one ends, by this member's clock. On the leader,
/// [LeaseExpiryTask] has those revoked whose time is over.
@NullMarked
package io.balsa.server.service.lease;

import org.jspecify.annotations.NullMarked;
