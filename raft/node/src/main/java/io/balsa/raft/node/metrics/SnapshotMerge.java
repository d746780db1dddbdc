package io.balsa.raft.node.metrics;

import io.balsa.raft.node.MergePolicy;

import org.jspecify.annotations.Nullable;

/// An attempt to merge the deltas of the newest snapshot into a new base.
///
/// @param retries how many attempts failed before, for the same snapshot
/// @param nanos how long it took
/// @param baseBytes the size of the new base; 0 if it failed
/// @param failure why it failed; null if it succeeded
public record SnapshotMerge(
        MergePolicy.Trigger trigger,
        int retries,
        long nanos,
        long baseBytes,
        @Nullable Failure failure) {

    /// Why a merge failed. The names are those in metrics and log lines.
    public enum Failure {
        /// There is no snapshot.
        MERGE_BASELINE_MISSING,

        /// The files of the snapshot do not begin with a sound base.
        MERGE_BASELINE_PATH_REQUIRED,

        /// A file of the snapshot is gone.
        MERGE_BASELINE_PATH_MISSING,

        /// A test wanted it to fail.
        MERGE_INJECTED_FAILURE,

        /// Anything else, such as a full disk. The log line has the reason.
        MERGE_UNKNOWN
    }
}
