package io.balsa.raft;

import io.balsa.raft.model.EntryId;

/// A committed command with its result.
///
/// @param id its entry in the log
/// @param result the state machine's result
public record Applied<R>(EntryId id, R result) {}
