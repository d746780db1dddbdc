/// Locks and elections, for all APIs.
///
/// Start at [Locks], which describes the queue of a lock. An [LockAttempt] is one client in it.
/// [ClientElections] are locks whose holder has a value that others can read.
@NullMarked
package io.balsa.server.service.lock;

import org.jspecify.annotations.NullMarked;
