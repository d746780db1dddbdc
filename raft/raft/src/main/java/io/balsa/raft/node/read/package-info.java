/// Reads of the state machine, and access to the member's own state: publishing, waiting,
/// listening.
///
/// Start with [PendingReads].
@NullMarked
package io.balsa.raft.node.read;

import org.jspecify.annotations.NullMarked;
