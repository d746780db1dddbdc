package io.balsa.raft.node;

/// The id of a group, if several share a process and its connections.
public record GroupId(long value) {
    /// The group of a process with only one.
    public static final GroupId FIRST = new GroupId(1);
}
