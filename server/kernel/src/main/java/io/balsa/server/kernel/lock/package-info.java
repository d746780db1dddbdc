/// Locks and elections, for all APIs.
///
/// Start with [Locks], which describes the queue of a lock. A [LockAttempt] is one client in it.
/// [ClientElections] are locks whose holder publishes a value.
@NullMarked
package io.balsa.server.kernel.lock;

import org.jspecify.annotations.NullMarked;
