package io.balsa.raft.node.metrics;

/// The stages of an entry on its leader, for time measurements. The first stage is measured from
/// the proposal, the others from the turn of the event loop that accepted the entry. While
/// proposals are being collected into a batch, both times run.
public enum EntryStage {
    /// The entry is in the leader's log, in memory. Measured from the first proposal of the batch
    /// by a caller on this member. Batches that other members forwarded are not measured.
    PROPOSED,
    /// The entry is on the leader's disk.
    APPENDED,
    /// The entry is on the disks of a quorum.
    COMMITTED,
    /// The leader's state machine has applied the entry.
    APPLIED
}
