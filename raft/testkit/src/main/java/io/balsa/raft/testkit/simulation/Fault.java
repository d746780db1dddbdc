package io.balsa.raft.testkit.simulation;

/// The faults of a simulation. Each affects members for a while.
public enum Fault {
    /// The member crashes, with a torn write, and restarts later.
    CRASH,
    /// All members crash at the same instant.
    CRASH_OF_ALL,
    /// The member's process is paused, and later resumes.
    PAUSE,
    /// The network is partitioned in two.
    PARTITION,
    /// One direction of the network fails: a member cannot send, or cannot receive, or cannot reach
    /// one other member.
    ONE_WAY_PARTITION,
    /// The disk becomes very slow.
    SLOW_DISK,
    /// Writes to the disk do not return.
    HANGING_DISK,
    /// The disk accepts no new files.
    FULL_DISK,
    /// Reads fail. A member that needs one stops, and is started again later.
    UNREADABLE_DISK,
    /// The member crashes, and restarts with an empty disk and its old id. This happens to one
    /// member at a time, until it has recovered: if a majority lost their disks, data would be
    /// lost.
    LOST_DISK,
    /// The clock runs much too slow or too fast, and the member is usually cut off from the others
    /// as well. Safety must not depend on clocks. Only this fault exposes a leader that relies on
    /// its clock instead of a quorum.
    BAD_CLOCK,
    /// The member's process is killed, so that the others lose their connections at once.
    KILL,
    /// One other member, or all, lose their connections to a member that keeps running, as behind a
    /// firewall or a proxy. Its clients still reach it.
    REFUSED_CONNECTIONS
}
