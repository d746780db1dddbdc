/// What all APIs use to reach the Raft group: its store and its membership.
///
/// Start with [ReplicatedStore] for keys and with [GroupAdministration] for members.
/// [RetryingRequest] retries requests of clients, and [RequestFailure] is why one failed.
@NullMarked
package io.balsa.server.service.store;

import org.jspecify.annotations.NullMarked;
