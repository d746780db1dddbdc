package io.balsa.raft.node.metrics;

/// A snapshot that this member has taken.
///
/// @param writeNanos how long the state machine took to write its view
/// @param syncNanos how long it then took to make the snapshot durable
public record SnapshotSave(long writeNanos, long syncNanos) {}
