package io.balsa.raft.log.snapshot;

import io.balsa.raft.core.SnapshotMetadata;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// A member's snapshots: the newest complete one, and unfinished ones.
///
/// A snapshot consists of a base and the deltas after it, which never change. Its content is
/// theirs, one after the other, and whoever reads it or sends it need not know where one ends.
///
/// The newest snapshot is only ever replaced by one of a later entry, or by other bytes for the
/// same entry. The replacement is atomic and durable. One thread at a time may write a snapshot,
/// and one may receive a snapshot. Any number of threads may read the newest one meanwhile.
///
/// The store does not know the log. Purge or reset the log only after the snapshot that replaces
/// the entries is finished.
///
/// Damaged data is never returned. It causes a [CorruptSnapshotException] when the store is opened
/// or the data is read. Any other [IOException] affects only the snapshot that it came from; the
/// store can still be used.
public interface SnapshotStore extends AutoCloseable {
    /// The entry and membership of the newest snapshot; null if there is none.
    @Nullable SnapshotMetadata newest();

    /// What the newest snapshot consists of.
    SnapshotChain chain();

    /// Opens the newest snapshot; null if there is none.
    ///
    /// @throws CorruptSnapshotException when it is damaged
    @Nullable SnapshotFile open() throws IOException;

    /// Opens what a member lacks whose newest snapshot covers the entries up to `index`: only
    /// deltas. Null if they are not there, or not smaller than the newest snapshot.
    ///
    /// @throws CorruptSnapshotException when they are damaged
    default @Nullable SnapshotFile openAfter(long index) throws IOException {
        return null;
    }

    /// Begins to write a snapshot. An earlier unfinished one is deleted.
    ///
    /// @throws io.balsa.raft.log.DiskFullException when there is no space
    SnapshotDraft begin(SnapshotMetadata metadata) throws IOException;

    /// Begins to write a delta: what follows the content of the newest snapshot in the next one. An
    /// earlier unfinished draft is deleted. If a later snapshot becomes the newest meanwhile, the
    /// delta follows that, so it may repeat what is there.
    ///
    /// @throws IOException when there is no snapshot
    /// @throws io.balsa.raft.log.DiskFullException when there is no space
    SnapshotDraft extend(SnapshotMetadata metadata) throws IOException;

    /// Begins to receive the snapshot `id` from another member, or continues to. It continues where
    /// the transfer stopped, or after a restart where the data was durable. Damaged data is not
    /// counted and must be sent again. Only one transfer is in progress at a time, so the data of
    /// any other snapshot is deleted.
    ///
    /// Received deltas follow the newest snapshot. [IncomingSnapshot#finish()] fails if that does
    /// not reach them.
    ///
    /// @param metadata the last entry and the membership of the snapshot; `metadata.last()` equals
    ///   `id.last()`
    /// @throws io.balsa.raft.log.DiskFullException when there is no space
    IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) throws IOException;

    @Override
    void close() throws IOException;
}
