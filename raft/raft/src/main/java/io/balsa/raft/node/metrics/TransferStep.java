package io.balsa.raft.node.metrics;

/// The steps of a snapshot transfer. A transfer that is abandoned, as after a leader change, has no
/// last step.
public enum TransferStep {
    SEND_STARTED,
    SEND_SUCCEEDED,
    SEND_FAILED,
    RECEIVE_STARTED,
    /// Everything has arrived, and is made durable next.
    RECEIVE_SYNCING,
    RECEIVE_SUCCEEDED,
    RECEIVE_FAILED
}
