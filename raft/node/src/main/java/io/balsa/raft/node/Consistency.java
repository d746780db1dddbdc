package io.balsa.raft.node;

/// What a read guarantees.
public enum Consistency {
    /// Sees every write that was answered before the read began, by any member (Raft thesis §6.4).
    /// Costs one round of messages to a quorum, which all waiting reads share.
    LINEARIZABLE,
    /// The same guarantee as [#LINEARIZABLE], without messages: the leader answers alone while it
    /// can rely on its followers not to elect another leader. This needs clocks that differ in
    /// speed by at most [io.balsa.raft.core.RaftOptions#clockDriftMax()] (Raft thesis §6.4.1).
    /// Without that option, a quorum is asked.
    LEASE,
    /// Sees what this member has applied, which may be out of date. Works without a leader.
    LOCAL
}
