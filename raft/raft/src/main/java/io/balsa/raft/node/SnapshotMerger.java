package io.balsa.raft.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/// Merges a full state and the deltas after it into a new full state, using only their serialized
/// bytes.
///
/// It runs concurrently with the state machine, so it must not touch the state machine's memory. It
/// should stream the state, which may be large, rather than load it.
@FunctionalInterface
public interface SnapshotMerger {
    /// Writes what [StateView#writeTo] of a [StateMachine#view] would have written.
    ///
    /// @param snapshot opens the content from the start, as often as needed: the output of a
    ///   [StateMachine#view], followed by that of each [StateMachine#delta]
    /// @throws IOException if the content cannot be read or `out` fails; the snapshot is left
    ///   unchanged
    void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException;
}
