/// The files of a member.
///
/// Start with [Disk]. The simulator replaces it.
@NullMarked
package io.balsa.raft.log.disk;

import org.jspecify.annotations.NullMarked;
