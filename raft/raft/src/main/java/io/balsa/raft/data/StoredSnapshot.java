package io.balsa.raft.data;

import io.balsa.raft.model.EntryId;

import java.io.Closeable;
import java.io.InputStream;

/// A member's latest snapshot, open for reading. Not thread-safe.
public interface StoredSnapshot extends Closeable {
    /// The last entry that it contains.
    EntryId last();

    /// What the state machine has written, from front to back. If that does not match its checksum,
    /// the stream throws a [CorruptSnapshotException] instead of returning the last bytes. Closing
    /// the stream has no effect.
    InputStream stream();
}
