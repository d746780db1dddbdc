package io.balsa.raft.testkit.simulation;

/// Tasks of an operator in a running group.
public enum OperatorTask {
    /// Adds learners. The leader may be told to promote them later.
    ADD_LEARNERS,
    /// Adds voters, including ones with an empty log.
    ADD_VOTERS,
    /// Promotes learners to voters.
    PROMOTE,
    /// Removes one or two voters, the leader more often than others, and also members that are
    /// down.
    REMOVE_VOTERS,
    /// Replaces the voters by any others in one change, often by completely new ones.
    REPLACE_VOTERS,
    REMOVE_LEARNERS,
    SET_ADDRESS,
    /// Requests something that must be rejected: no voters, a retired id, or a change of an
    /// outdated membership.
    INVALID_CHANGE,
    /// Readmits an isolated member, or replaces it.
    READMIT,
    /// Transfers leadership.
    TRANSFER,
    /// Triggers an election, with or without a pre-vote.
    ELECT,
    HEARTBEAT,
    /// Disables a member's elections or heartbeats for a while.
    SWITCH,
    /// Triggers a snapshot.
    SNAPSHOT,
    /// Triggers a purge of a member's log.
    PURGE
}
