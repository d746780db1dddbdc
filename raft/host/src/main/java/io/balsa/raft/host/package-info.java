/// Many Raft groups in one process, such as one per shard. Start with [RaftHost].
@NullMarked
package io.balsa.raft.host;

import org.jspecify.annotations.NullMarked;
