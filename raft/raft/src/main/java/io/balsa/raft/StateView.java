package io.balsa.raft;

import java.io.IOException;
import java.io.OutputStream;

/// A point-in-time view of a state machine. A snapshot is written from it while further commands
/// are applied.
///
/// Used by one thread at a time, which is not the apply thread. Concurrent commands must not change
/// it, so use an immutable or copy-on-write structure, or a checkpoint of files.
public interface StateView extends AutoCloseable {
    /// Writes the whole state in a format that [Snapshotting#restore] of any member can read. The
    /// stream is checksummed, so the format does not have to be.
    ///
    /// @throws IOException if the state cannot be read or the stream fails; this snapshot is then
    ///   skipped
    void writeTo(OutputStream out) throws IOException;

    /// Called before [#close] if the written data is durable and has become the latest snapshot.
    default void onStored() {}

    /// Releases the view's resources. Always called exactly once.
    @Override
    default void close() {}
}
