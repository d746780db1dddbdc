package io.balsa.raft.log.snapshot;

import java.io.IOException;
import java.io.OutputStream;

/// A snapshot that is being written. Not thread-safe. It is invisible until [#finish()], and a
/// crash discards it.
///
/// After an exception, close it and begin another one.
public interface SnapshotDraft extends AutoCloseable {
    /// Takes the content. The store buffers it, so small writes are fine. Closing the stream has no
    /// effect: call [#finish()].
    ///
    /// Writes throw [io.balsa.raft.spi.DiskFullException] when there is no space.
    OutputStream stream();

    /// Makes the snapshot durable and then the latest one, atomically. After a crash before this
    /// returns, the latest one is the old or the new one. If a snapshot of a later entry was
    /// finished meanwhile, that one stays the latest.
    ///
    /// @return the id of the whole snapshot; after [SnapshotStore#extend], with what was there
    ///   before
    /// @throws io.balsa.raft.spi.DiskFullException when there is no space
    SnapshotId finish() throws IOException;

    /// Deletes the snapshot, unless it is finished.
    @Override
    void close() throws IOException;
}
