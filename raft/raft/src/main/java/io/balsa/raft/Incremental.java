package io.balsa.raft;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/// A [StateMachine] whose snapshots may consist of a full state and the *deltas* after it.
///
/// A delta is appended directly to the existing bytes, so [#restore] and the [Merger] must be able
/// to find its end. It is not used together with [ExactlyOnce].
public interface Incremental extends Snapshotting {
    /// A point-in-time view of the changes since the latest snapshot. Null for a full snapshot this
    /// time: because the changes are unknown, or because the full state is hardly larger.
    ///
    /// The latest snapshot is the last view that received [StateView#onStored], or the last
    /// restored one if that is more recent. It may also be a later state than that. So a change
    /// must be written as its result ("x is 5"), and [#restore] must skip changes that it already
    /// has.
    @Nullable StateView delta() throws Exception;

    /// Called once, at the start.
    Merger merger();

    /// Merges a full state and the deltas after it into a new full state, using only their bytes.
    ///
    /// It runs concurrently with the state machine, so it must not touch the state machine's
    /// memory. It should stream the state, which may be large, rather than load it.
    @FunctionalInterface
    interface Merger {
        /// Writes what [StateView#writeTo] of a [Snapshotting#view] would have written.
        ///
        /// @param snapshot opens the content from the start, as often as needed
        /// @throws IOException if the content cannot be read or `out` fails; the snapshot is left
        ///   unchanged
        void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException;
    }
}
