package io.balsa.raft.log.snapshot;

import io.balsa.raft.model.EntryId;

/// Identifies the content of a snapshot. Snapshots with the same id have the same bytes on all
/// members, so an interrupted transfer can continue from any of them.
///
/// Snapshots of the same entry contain the same state on all members, but may have different bytes
/// and thus different ids.
///
/// @param after 0 for a whole state; for deltas, a snapshot that they follow covers the entries up
///   to this index, or more
/// @param last the last entry that it covers
/// @param bytes the size of the content
/// @param checksum the CRC32C of the content
public record SnapshotId(long after, EntryId last, long bytes, int checksum) {
    public SnapshotId {
        if (after < 0 || last.index() <= after || bytes < 0) {
            throw new IllegalArgumentException(
                    "invalid snapshot id: %,d bytes covering the entries from %d to %s"
                            .formatted(bytes, after + 1, last));
        }
    }

    /// The id of a whole state.
    public SnapshotId(EntryId last, long bytes, int checksum) {
        this(0, last, bytes, checksum);
    }

    /// Whether the content is a delta rather than a full state.
    public boolean isDelta() {
        return after > 0;
    }

    /// The id of this content and then that of `more`, as one.
    public SnapshotId followedBy(SnapshotId more) {
        return new SnapshotId(
                after,
                more.last,
                bytes + more.bytes,
                Crc32c.joined(checksum, more.checksum, more.bytes));
    }

    @Override
    public String toString() {
        return "%s (%s%,d bytes, %08x)"
                .formatted(last, isDelta() ? "after " + after + ", " : "", bytes, checksum);
    }
}
