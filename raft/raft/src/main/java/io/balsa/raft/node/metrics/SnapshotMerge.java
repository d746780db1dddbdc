package io.balsa.raft.node.metrics;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/// An attempt to merge the deltas of the latest snapshot into a new base.
///
/// @param retries how many attempts failed before, for the same snapshot
/// @param nanos how long it took
/// @param baseBytes the size of the new base; 0 if it failed
/// @param failure why it failed; null if it succeeded
public record SnapshotMerge(
        Trigger trigger, int retries, long nanos, long baseBytes, @Nullable Failure failure) {

    /// The reasons for a merge.
    public enum Trigger {
        CHAIN_LENGTH,
        DELTA_BYTES,
        CHECKPOINT_INTERVAL;

        /// As in metrics and log lines: `chain_length`.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Why a merge failed. The names are those in metrics and log lines.
    public enum Failure {
        /// There is no snapshot.
        MERGE_BASELINE_MISSING,

        /// The snapshot's files do not begin with an intact base.
        MERGE_BASELINE_PATH_REQUIRED,

        /// A file of the snapshot is missing.
        MERGE_BASELINE_PATH_MISSING,

        /// A test injected the failure.
        MERGE_INJECTED_FAILURE,

        /// Anything else, such as a full disk. The log line has the reason.
        MERGE_UNKNOWN
    }
}
