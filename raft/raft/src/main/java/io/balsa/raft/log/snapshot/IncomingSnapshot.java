package io.balsa.raft.log.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

/// A snapshot that is being received from another member, sequentially. Not thread-safe.
///
/// Received data is fsynced at intervals. So after a restart, the transfer resumes close to where
/// it stopped: see [SnapshotStore#receive].
public interface IncomingSnapshot extends AutoCloseable {
    /// The id of the snapshot.
    SnapshotId id();

    /// The number of received bytes, which is the position of the next ones.
    long received();

    /// Adds the next bytes, at [#received()].
    ///
    /// @throws IllegalArgumentException when the snapshot would be longer than its id says
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space; then close this, call
    ///   [SnapshotStore#receive] again, and continue at its [#received()]
    /// @throws IOException when the disk failed; then do the same
    void write(ByteBuffer bytes) throws IOException;

    /// Checks that the snapshot is complete and matches its id, then makes it the latest one, like
    /// [SnapshotDraft#finish()].
    ///
    /// @throws CorruptSnapshotException when it does not match; it is deleted, and the transfer
    ///   must start again
    /// @throws IllegalStateException when it is incomplete
    void finish() throws IOException;

    /// Stops receiving, unless the snapshot is finished. The data is kept so that the transfer can
    /// resume.
    @Override
    void close() throws IOException;
}
