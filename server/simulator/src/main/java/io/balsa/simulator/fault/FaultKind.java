package io.balsa.simulator.fault;

/// The kinds of faults. Each lasts for a while.
public enum FaultKind {
    /// A member loses power, possibly in the middle of a write, and restarts.
    CRASH,
    /// All members lose power at the same instant.
    CRASH_OF_ALL,
    /// A member's process is killed, so that the others lose their connections at once.
    KILL,
    /// A member is shut down gracefully, and restarted.
    RESTART,
    /// A member's process is paused.
    PAUSE,
    /// The network between members is split in two.
    PARTITION,
    /// A member cannot send, or cannot receive, or cannot reach one other member.
    ONE_WAY_PARTITION,
    /// One other member, or all, lose their connections to a member that keeps running, as behind a
    /// firewall or a proxy.
    REFUSED_CONNECTIONS,
    /// Messages between members are lost, duplicated, delayed and reordered.
    LOSSY_NETWORK,
    /// A member's disk becomes a hundred times slower.
    SLOW_DISK,
    /// Writes to a member's disk do not return.
    HANGING_DISK,
    /// A member's disk accepts no new files.
    FULL_DISK,
    /// Reads from a member's disk fail.
    UNREADABLE_DISK,
    /// A member restarts with an empty disk. Only while the cluster can tolerate that.
    LOST_DISK,
    /// A member restarts with bit rot, or a lost or misdirected write, in its log or a snapshot.
    /// Only while the cluster can tolerate the loss of that disk.
    CORRUPT_FILE,
    /// A bit flips in a revision file of a member, which is running or then restarts. Only while
    /// the cluster can tolerate the loss of that disk.
    BIT_ROT,
    /// A member's monotonic clock runs much too slow or too fast, usually while it is cut off.
    BAD_CLOCK,
    /// A member's time of day jumps forward or back.
    WALL_CLOCK_JUMP,
    /// Some connections of clients break.
    CONNECTION_RESET,
    /// Some connections of clients stall in one direction, and may then break.
    CONNECTION_STALL,
    /// A client's process is paused.
    CLIENT_PAUSE
}
