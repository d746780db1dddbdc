package io.balsa.simulator.fault;

/// The faults that only the server has, in addition to each [io.balsa.raft.testkit.fault.Fault].
public enum ServerFault {
    /// A member is shut down gracefully, and restarted.
    RESTART,
    /// A member restarts with bit rot, or a lost or misdirected write, in its log or a snapshot, or
    /// without one of its revision files. Only while the cluster can tolerate the loss of that
    /// disk.
    CORRUPT_FILE,
    /// A bit flips in a revision file of a member, which is running or then restarts. Only while
    /// the cluster can tolerate the loss of that disk.
    BIT_ROT,
    /// A member's time of day jumps forward or back.
    WALL_CLOCK_JUMP,
    /// Some connections of clients break.
    CONNECTION_RESET,
    /// Some connections of clients stall in one direction, and may then break.
    CONNECTION_STALL,
    /// A client's process is paused.
    CLIENT_PAUSE
}
