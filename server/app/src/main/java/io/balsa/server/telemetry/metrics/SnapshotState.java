package io.balsa.server.telemetry.metrics;

import io.balsa.raft.log.snapshot.SnapshotChain;

/// The composition of this member's latest snapshot, and its merges since the member started.
///
/// @param merges attempts that succeeded
/// @param failedMerges attempts that failed
public record SnapshotState(SnapshotChain chain, long merges, long failedMerges) {}
