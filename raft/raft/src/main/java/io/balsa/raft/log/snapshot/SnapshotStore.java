package io.balsa.raft.log.snapshot;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.SnapshotChain;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/// A member's snapshots: the latest complete one, and unfinished ones.
///
/// A snapshot consists of a base and the deltas after it, all immutable. Its content is their
/// concatenation; a reader or sender need not know the boundaries.
///
/// The latest snapshot is only ever replaced by one of a later entry, or by other bytes for the
/// same entry. The replacement is atomic and durable. One thread at a time may write a snapshot,
/// and one may receive a snapshot. Any number of threads may read the latest one concurrently.
///
/// The store does not know the log. Purge or reset the log only after the snapshot that replaces
/// the entries is finished.
///
/// Corrupt data is never returned. It causes a [CorruptSnapshotException] when the store is opened
/// or the data is read. Any other [IOException] affects only the snapshot that it came from; the
/// store is still usable.
public interface SnapshotStore extends AutoCloseable {
    /// The entry and membership of the latest snapshot; null if there is none.
    @Nullable SnapshotMetadata latest();

    /// What the latest snapshot consists of.
    SnapshotChain chain();

    /// Opens the latest snapshot; null if there is none.
    ///
    /// @throws CorruptSnapshotException when it is corrupt
    @Nullable OpenSnapshot open() throws IOException;

    /// Opens the deltas needed by a member whose latest snapshot covers the entries up to `index`.
    /// Null if they are unavailable, or not smaller than the latest snapshot.
    ///
    /// @throws CorruptSnapshotException when they are corrupt
    default @Nullable OpenSnapshot openAfter(long index) throws IOException {
        return null;
    }

    /// Begins to write a snapshot. An earlier unfinished one is deleted.
    ///
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space
    SnapshotDraft begin(SnapshotMetadata metadata) throws IOException;

    /// Begins to write a delta: what follows the content of the latest snapshot in the next one. An
    /// earlier unfinished draft is deleted. If a later snapshot becomes the latest meanwhile, the
    /// delta follows that, so it may repeat what is there.
    ///
    /// @throws IOException when there is no snapshot
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space
    SnapshotDraft extend(SnapshotMetadata metadata) throws IOException;

    /// Starts or resumes receiving the snapshot `id` from another member. It resumes where the
    /// transfer stopped, or after a restart at the end of the durable data. Corrupt data is not
    /// counted and must be resent. Only one transfer is in progress at a time, so the data of any
    /// other snapshot is deleted.
    ///
    /// Received deltas follow the latest snapshot. [IncomingSnapshot#finish()] fails if there is a
    /// gap between them.
    ///
    /// @param metadata the last entry and the membership of the snapshot; `metadata.last()` equals
    ///   `id.last()`
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space
    IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata) throws IOException;

    @Override
    void close() throws IOException;

    /// A snapshot that is being received from another member, sequentially. Not thread-safe.
    ///
    /// Received data is fsynced at intervals. So after a restart, the transfer resumes close to
    /// where it stopped: see [SnapshotStore#receive].
    interface IncomingSnapshot extends AutoCloseable {
        /// The id of the snapshot.
        SnapshotId id();

        /// The number of received bytes, which is the position of the next ones.
        long received();

        /// Adds the next bytes, at [#received()].
        ///
        /// @throws IllegalArgumentException when the snapshot would be longer than its id says
        /// @throws io.balsa.raft.spi.DiskFullException when there is no space; then close this,
        ///   call [SnapshotStore#receive] again, and continue at its [#received()]
        /// @throws IOException when the disk failed; then do the same
        void write(ByteBuffer bytes) throws IOException;

        /// Checks that the snapshot is complete and matches its id, then makes it the latest one,
        /// like [SnapshotDraft#finish()].
        ///
        /// @throws CorruptSnapshotException when it does not match; it is deleted, and the transfer
        ///   must start again
        /// @throws IllegalStateException when it is incomplete
        void finish() throws IOException;

        /// Stops receiving, unless the snapshot is finished. The data is kept so that the transfer
        /// can resume.
        @Override
        void close() throws IOException;
    }

    /// A snapshot that is being written. Not thread-safe. It is invisible until [#finish()], and a
    /// crash discards it.
    ///
    /// After an exception, close it and begin another one.
    interface SnapshotDraft extends AutoCloseable {
        /// Takes the content. The store buffers it, so small writes are fine. Closing the stream
        /// has no effect: call [#finish()].
        ///
        /// Writes throw [io.balsa.raft.spi.DiskFullException] when there is no space.
        OutputStream stream();

        /// Makes the snapshot durable and then the latest one, atomically. After a crash before
        /// this returns, the latest one is the old or the new one. If a snapshot of a later entry
        /// was finished meanwhile, that one stays the latest.
        ///
        /// @return the id of the whole snapshot; after [SnapshotStore#extend], with what was there
        ///   before
        /// @throws io.balsa.raft.spi.DiskFullException when there is no space
        SnapshotId finish() throws IOException;

        /// Deletes the snapshot, unless it is finished.
        @Override
        void close() throws IOException;
    }
}
