/// Snapshots as files.
///
/// Start with [DiskSnapshots].
@NullMarked
package io.balsa.raft.log.snapshot.file;

import org.jspecify.annotations.NullMarked;
