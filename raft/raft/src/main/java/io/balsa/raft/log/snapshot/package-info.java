/// Snapshots: the state after some entry, which replaces all entries up to it.
///
/// Start with [SnapshotStore], the contract. A new snapshot is either written here
/// ([SnapshotStore.SnapshotDraft]) or received from another member
/// ([SnapshotStore.IncomingSnapshot]). When finished, it is a [OpenSnapshot] and never changes.
/// `DiskSnapshots` implements it, as docs/internals/snapshot-format.md describes.
@NullMarked
package io.balsa.raft.log.snapshot;

import org.jspecify.annotations.NullMarked;
