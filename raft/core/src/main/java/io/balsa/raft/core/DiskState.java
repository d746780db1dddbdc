package io.balsa.raft.core;

/// Does a member's disk accept writes? A member whose disk does not should not lead.
public enum DiskState {
    /// Writes finish in time.
    WRITABLE,

    /// The disk has no space for the next write, which is repeated until there is.
    FULL,

    /// A write has taken longer than about an election timeout.
    STALLED
}
