package io.balsa.raft.node;

import java.io.IOException;
import java.io.OutputStream;

/// The state of a state machine at one moment. A snapshot is written from it while further commands
/// are applied.
///
/// Used by one thread at a time, which is not that of the state machine. Commands that are applied
/// meanwhile must not change it. So use an immutable or copy-on-write structure, or a checkpoint of
/// files.
public interface StateView extends AutoCloseable {
    /// Writes the whole state in a format that [StateMachine#restore] of any member can read. The
    /// stream has checksums, so the format needs none.
    ///
    /// @throws IOException when the state cannot be read, or the stream fails; then there is no
    ///   snapshot this time
    void writeTo(OutputStream out) throws IOException;

    /// What was written is on disk, and the newest snapshot now. Called before [#close], but only
    /// if all went well.
    default void onStored() {}

    /// Releases everything that the view holds. Called once in any case.
    @Override
    default void close() {}
}
