package io.balsa.raft.testkit.simulation;

/// The faults of a simulation. Each affects members for a while.
public enum Fault {
    /// The member ends at once, with an incomplete write, and starts again later.
    CRASH,
    /// The same for all members at the same moment.
    CRASH_OF_ALL,
    /// The member stands still, and then continues as if nothing had happened.
    PAUSE,
    /// The network falls into two parts.
    PARTITION,
    /// One direction of the network fails: a member cannot be heard, or cannot hear, or cannot hear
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
    /// The member ends, and comes back with an empty disk and its old id. This happens to one
    /// member at a time, until it has recovered: if a majority lost its disks, data would be lost.
    LOST_DISK,
    /// The clock runs much too slow or too fast, and the member is usually cut off from the others
    /// as well. Safety must not depend on clocks. Only this fault exposes a leader that relies on
    /// its clock instead of a quorum.
    BAD_CLOCK
}
