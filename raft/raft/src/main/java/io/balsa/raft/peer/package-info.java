/// A member's peer port, and the addresses of members.
///
/// Start with [PeerPort].
@NullMarked
package io.balsa.raft.peer;

import org.jspecify.annotations.NullMarked;
