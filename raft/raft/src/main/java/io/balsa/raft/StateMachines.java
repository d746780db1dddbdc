package io.balsa.raft;

import io.balsa.raft.node.RaftSetup;

import java.io.IOException;

/// Creates the state machines of a host's replicas. The host makes one call at a time.
///
/// All state machines share the host's apply threads, so each one that blocks takes a thread from
/// the others.
///
/// @param <R> the result type of a command
@FunctionalInterface
public interface StateMachines<R> {
    /// The state machine for a replica that is about to start: a new one, or one that the host has
    /// found on disk. If this throws, the replica stays stopped.
    StateMachine<R> open(GroupId group) throws IOException;

    /// Releases the resources of a state machine whose replica has stopped.
    default void close(GroupId group, StateMachine<R> machine) throws IOException {}

    /// Durably deletes the state machine's own files, because its replica is being deleted. May be
    /// repeated after a crash.
    default void delete(GroupId group) throws IOException {}

    /// Changes the setup of one replica, for example its limits or its snapshot policy.
    default RaftSetup<R> configure(RaftSetup<R> setup) throws IOException {
        return setup;
    }
}
