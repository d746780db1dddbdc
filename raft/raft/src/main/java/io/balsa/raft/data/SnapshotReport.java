package io.balsa.raft.data;

import java.util.List;

/// The result of verifying one snapshot file.
///
/// @param isNeeded false if a newer base supersedes it
/// @param corruption one sentence for each corrupt region; empty if the file is intact
public record SnapshotReport(String file, boolean isNeeded, List<String> corruption) {}
