package io.balsa.raft.model;

/// Identifies a Raft group among those that share a process and its connections.
public record GroupId(long value) {
    /// The default, for a process with a single group.
    public static final GroupId FIRST = new GroupId(1);
}
