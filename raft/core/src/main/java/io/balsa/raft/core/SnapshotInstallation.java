package io.balsa.raft.core;

import org.jspecify.annotations.Nullable;

/// The installation of a received snapshot: first it replaces the log on disk, then the state
/// machine restores it.
final class SnapshotInstallation {
    private @Nullable SnapshotMetadata unwritten;
    private @Nullable SnapshotMetadata inProgress;

    /// Starts installing `snapshot`. Returns the snapshot that it supersedes, if that one's
    /// installation was not emitted yet; otherwise null.
    @Nullable SnapshotMetadata begin(SnapshotMetadata snapshot) {
        var superseded = unwritten;
        unwritten = snapshot;
        inProgress = snapshot;
        return superseded;
    }

    /// The snapshot that the next write must install; null if there is none.
    @Nullable SnapshotMetadata takeUnwritten() {
        var snapshot = unwritten;
        unwritten = null;
        return snapshot;
    }

    boolean isInProgress() {
        return inProgress != null;
    }

    /// The snapshot that is now on disk, because everything up to `durableIndex` is; null if there
    /// is none. Returned once.
    @Nullable SnapshotMetadata finish(long durableIndex) {
        var snapshot = inProgress;
        if (snapshot == null || durableIndex < snapshot.last().index()) {
            return null;
        }
        inProgress = null;
        return snapshot;
    }
}
