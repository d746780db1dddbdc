package io.balsa.raft;

import io.balsa.raft.model.GroupId;

/// Creates the state machines of a host's replicas.
///
/// Calls for one group are made one after the other, calls for different groups concurrently. One
/// that blocks delays only its own replica.
///
/// @param <R> the result type of a command
@FunctionalInterface
public interface StateMachines<R> {
    /// The state machine for a replica that is about to start: a new one, or one that the host has
    /// found on disk. If this throws, the replica stays stopped.
    StateMachine<R> open(GroupId group) throws Exception;

    /// Releases the resources of a state machine whose replica has stopped. No call of it is in
    /// progress.
    default void close(GroupId group, StateMachine<R> machine) throws Exception {}

    /// Durably deletes the state machine's own files, because its replica is being deleted. May be
    /// repeated after a crash or a failure. A [Checkpointing] state machine has none.
    default void delete(GroupId group) throws Exception {}
}
