/// Leases, for all APIs.
///
/// Start with [LeaseRequests], which grants, renews and revokes them. The store holds them but has
/// no clock; a `LeaseClock` tracks their expiry by this member's clock. On the leader,
/// [LeaseExpiryTask] revokes those that have expired.
@NullMarked
package io.balsa.server.kernel.lease;

import org.jspecify.annotations.NullMarked;
