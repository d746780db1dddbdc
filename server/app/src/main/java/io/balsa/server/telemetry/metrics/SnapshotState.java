package io.balsa.server.telemetry.metrics;

import io.balsa.raft.log.snapshot.SnapshotChain;

/// What the newest snapshot of this member consists of, and its merges since the member started.
///
/// @param merges attempts that succeeded
/// @param failedMerges attempts that failed
public record SnapshotState(SnapshotChain chain, long merges, long failedMerges) {}
