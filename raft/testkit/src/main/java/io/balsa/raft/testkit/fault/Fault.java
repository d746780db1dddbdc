package io.balsa.raft.testkit.fault;

/// The faults of machines and of the network between them. Each lasts for a while.
public enum Fault {
    /// A member loses power, possibly in the middle of a write, and restarts.
    CRASH,
    /// All members lose power at the same instant.
    CRASH_OF_ALL,
    /// A member's process is killed, so that the others lose their connections at once. It restarts
    /// on what the page cache has kept, and may then lose power.
    KILL,
    /// A member's process is paused.
    PAUSE,
    /// The network is split in two.
    PARTITION,
    /// A member cannot send, or cannot receive, or cannot reach one other member.
    ONE_WAY_PARTITION,
    /// One other member, or all, lose their connections to a member that keeps running, as behind a
    /// firewall or a proxy. Its clients still reach it.
    REFUSED_CONNECTIONS,
    /// Messages are lost, duplicated, delayed and reordered.
    LOSSY_NETWORK,
    /// Links get a delay and a bandwidth of their own: those of one member, or all, as in a WAN.
    SLOW_LINKS,
    /// A member's disk becomes a hundred times slower.
    SLOW_DISK,
    /// Writes to a member's disk do not return.
    HANGING_DISK,
    /// A member's disk accepts no new files.
    FULL_DISK,
    /// Reads from a member's disk fail. A member that needs one stops, and is started again later.
    UNREADABLE_DISK,
    /// A member restarts with an empty disk and its old id. Only while the others can tolerate
    /// that.
    LOST_DISK,
    /// A member's monotonic clock runs much too slow or too fast, usually while it is cut off. Only
    /// this fault exposes a leader that relies on its clock instead of a quorum.
    BAD_CLOCK
}
