package io.balsa.raft.metrics;

/// The stages of an entry on the leader, for latency measurements. The first stage is measured from
/// the proposal, the others from the event loop iteration that accepted the entry. Time spent
/// batching counts toward both.
public enum EntryStage {
    /// The entry is in the leader's log, in memory. Measured from the first local proposal in the
    /// batch. Batches that other members forwarded are not measured.
    PROPOSED,
    /// The entry is on the leader's disk.
    APPENDED,
    /// The entry is on the disks of a quorum.
    COMMITTED,
    /// The leader's state machine has applied the entry.
    APPLIED
}
