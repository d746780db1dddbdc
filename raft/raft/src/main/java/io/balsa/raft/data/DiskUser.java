package io.balsa.raft.data;

import io.balsa.raft.node.space.SharedDisk;

import java.util.concurrent.CompletionStage;

/// Files that a state machine keeps on its member's disk, and whose space it frees in the
/// background: see [SharedDisk#register].
///
/// The methods are called on the thread that measures the disk. They must not block, because the
/// member stops taking entries if the disk is not measured. One that throws ends the registration.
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
}
