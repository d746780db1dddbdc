/// Backups of a store as one file, in the format of etcd's snapshots.
///
/// Start with [SnapshotWriter] and [SnapshotFile].
@NullMarked
package io.balsa.server.kernel.snapshot;

import org.jspecify.annotations.NullMarked;
