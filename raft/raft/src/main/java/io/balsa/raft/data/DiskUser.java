package io.balsa.raft.data;

import java.util.concurrent.CompletionStage;

/// Files that a state machine keeps on its member's disk, and whose space it frees in the
/// background.
///
/// The methods are called on the member's own threads. They must not block, because the member
/// stops taking entries if the disk is not measured. One that throws ends the registration.
public interface DiskUser {
    /// What the files take, and may free.
    ///
    /// @param bytes their size
    /// @param unwrittenBytes what has been applied, and has yet to be written to them
    /// @param hasGarbage whether space could be freed, given some room to work in. A full disk then
    ///   releases all of its reserve
    record Usage(long bytes, long unwrittenBytes, boolean hasGarbage) {}

    Usage usage();

    /// Starts to free what the applied commands have made obsolete. Called while the disk is short
    /// of space. The member takes its next portion of entries when the result has completed, or
    /// after 5 s.
    CompletionStage<?> reclaim();

    /// Whether a file waits to be repaired from other members. A new member is not promoted before
    /// that, because the voters that it replaces may have the only copy. Called on the event loop.
    default boolean isDamaged() {
        return false;
    }
}
