/// What the members of many Raft groups in one process share, through their
/// [io.balsa.raft.node.Hosting]. `RaftHost` in `raft/host` provides all of it; applications do not
/// use this package.
@NullMarked
package io.balsa.raft.node.hosting;

import org.jspecify.annotations.NullMarked;
