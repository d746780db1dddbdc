package io.balsa.raft.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/// Makes one whole state of a state and the changes after it, from the bytes alone.
///
/// It runs beside the state machine, on another thread, so it must not use the state machine's
/// memory. It should not hold the state in memory either, which may be large.
@FunctionalInterface
public interface SnapshotMerger {
    /// Writes what [StateView#writeTo] of a [StateMachine#view] would have written.
    ///
    /// @param snapshot opens the content from the front, as often as needed: what a
    ///   [StateMachine#view] wrote, and then what each view of [StateMachine#delta] wrote
    /// @throws IOException when the content cannot be read, or `out` fails; the snapshot stays as
    ///   it is then
    void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException;
}
