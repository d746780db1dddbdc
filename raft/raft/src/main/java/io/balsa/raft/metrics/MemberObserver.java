package io.balsa.raft.metrics;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/// Follows what a member does, for metrics and tracing.
///
/// The methods are called on the member's own threads, several at a time. They must return at once:
/// while one blocks, so does the member. If one throws, the member stops.
public interface MemberObserver {
    /// This member has become the leader.
    ///
    /// @param campaignNanos the time since it began to campaign
    default void onElected(long campaignNanos) {}

    /// A follower has acknowledged entries of this leader as durable.
    ///
    /// @param nanos the time since they were sent
    default void onAcknowledged(MemberId follower, long nanos) {}

    /// A follower has rejected entries of this leader, because its log lacks those before them.
    default void onConflict(MemberId follower) {}

    /// Entries were written to this member's disk.
    ///
    /// @param nanos the duration of the write
    default void onWritten(List<Entry> entries, long nanos) {}

    /// This member has learned that the log is committed up to `index`.
    default void onCommitted(long index) {}

    /// The state machine is about to apply a command.
    default void onApply(EntryId id) {}

    /// The state machine has applied a command. Its future is completed next.
    default void onApplied(Entry command) {}

    /// A snapshot of this member's state is durable.
    default void onSaved(SnapshotSave save) {}

    /// A snapshot transfer to or from `peer` has reached `step`.
    default void onTransfer(MemberId peer, TransferStep step) {}

    /// The state machine is about to be restored from a leader's snapshot, which ends with `last`.
    default void onInstalling(EntryId last) {}

    /// A merge of the latest snapshot's deltas has succeeded or failed.
    default void onMerge(SnapshotMerge merge) {}

    /// An attempt to merge the deltas of the latest snapshot into a new base.
    ///
    /// @param retries how many attempts failed before, for the same snapshot
    /// @param nanos how long it took
    /// @param baseBytes the size of the new base; 0 if it failed
    /// @param failure why it failed; null if it succeeded
    record SnapshotMerge(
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

    /// A snapshot that this member has taken.
    ///
    /// @param writeNanos how long the state machine took to write its view
    /// @param syncNanos how long it then took to make the snapshot durable
    record SnapshotSave(long writeNanos, long syncNanos) {}

    /// The steps of a snapshot transfer. A transfer that is abandoned, as after a leader change,
    /// has no last step.
    enum TransferStep {
        SEND_STARTED,
        SEND_SUCCEEDED,
        SEND_FAILED,
        RECEIVE_STARTED,
        /// Everything has arrived, and is made durable next.
        RECEIVE_SYNCING,
        RECEIVE_SUCCEEDED,
        RECEIVE_FAILED
    }
}
