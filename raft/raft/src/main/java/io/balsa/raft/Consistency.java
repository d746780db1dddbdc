package io.balsa.raft;

/// What a read guarantees.
public enum Consistency {
    /// Sees every write that any member acknowledged before the read began (Raft thesis §6.4).
    /// Costs one round trip to a quorum, shared by all pending reads.
    LINEARIZABLE,
    /// The same guarantee as [#LINEARIZABLE] without a round trip: the leader serves the read
    /// locally while its lease guarantees that no other leader can be elected. Requires clock drift
    /// of at most [io.balsa.raft.core.ProtocolOptions#clockDriftMax()] (Raft thesis §6.4.1).
    /// Without that option, it falls back to a quorum read.
    LEASE,
    /// Sees what this member has applied, which may be stale. Works without a leader.
    LOCAL
}
