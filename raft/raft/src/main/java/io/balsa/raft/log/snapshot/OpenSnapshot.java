package io.balsa.raft.log.snapshot;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.StoredSnapshot;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// A finished snapshot, open for reading. Its content never changes. It can be read until this is
/// closed, even if a newer snapshot has replaced it.
///
/// Several may be open at once, also for the same snapshot. Each is not thread-safe.
public interface OpenSnapshot extends StoredSnapshot {
    /// The entry and the membership of the snapshot.
    SnapshotMetadata metadata();

    /// The size and checksum of the content.
    SnapshotId id();

    /// Fills `target` from `position` of the content on, until it is full or the content ends. The
    /// checksum is verified each time.
    ///
    /// @throws CorruptSnapshotException when the content is corrupt; the bytes in `target` must not
    ///   be used then
    /// @throws IOException when the read failed; it can be retried
    void read(long position, ByteBuffer target) throws IOException;

    @Override
    default EntryId last() {
        return id().last();
    }

    @Override
    default InputStream stream() {
        return new SnapshotStream(this);
    }

    @Override
    void close() throws IOException;
}
