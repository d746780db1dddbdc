/// Reads and writes of the replicated key-value store, through Raft.
///
/// Start with [ReplicatedStore].
@NullMarked
package io.balsa.server.kernel.store;

import org.jspecify.annotations.NullMarked;
