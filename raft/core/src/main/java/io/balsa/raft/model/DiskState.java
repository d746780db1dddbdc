package io.balsa.raft.model;

/// Whether a member's disk accepts writes. A member whose disk does not should not lead.
public enum DiskState {
    /// Writes finish in time.
    WRITABLE,

    /// There is no space for the next write, which is retried until there is.
    FULL,

    /// A write has taken longer than about an election timeout.
    STALLED
}
