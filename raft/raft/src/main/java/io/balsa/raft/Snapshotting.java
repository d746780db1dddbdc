package io.balsa.raft;

import java.io.InputStream;

/// A [StateMachine] that can write its state as a stream of bytes. The log is then compacted, and a
/// member that is far behind receives a snapshot instead of all entries (§7).
public interface Snapshotting {
    /// A point-in-time view of the current state, unaffected by later commands. This call blocks
    /// commands, so it must be fast. Only one view is open at a time.
    StateView view() throws Exception;

    /// Replaces the whole state with one that a [StateView] wrote, possibly on another member. No
    /// view is open meanwhile.
    void restore(InputStream in) throws Exception;
}
