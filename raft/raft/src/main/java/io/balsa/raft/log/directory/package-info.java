/// The data directory of a member or a host: its lock, its owner, and its quarantined files.
///
/// Start with [DataDirectory].
@NullMarked
package io.balsa.raft.log.directory;

import org.jspecify.annotations.NullMarked;
