package io.balsa.raft.node;

import io.balsa.raft.log.snapshot.SnapshotChain;
import io.balsa.raft.node.metrics.SnapshotMerge.Trigger;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// When a member merges the deltas of its newest snapshot into a new base. Looked at after each
/// snapshot, in this order.
///
/// Each delta makes a start a little longer, and keeps data that was overwritten since. A merge
/// reads and writes everything, in the background.
///
/// @param deltasMax the number of deltas
/// @param deltaBytesMax the size of all deltas together
/// @param baseAgeNanosMax the age of the base, in nanoseconds, counted from the start of the member
///   at the earliest; [Long#MAX_VALUE] for any
public record MergePolicy(int deltasMax, long deltaBytesMax, long baseAgeNanosMax) {
    public static final MergePolicy DEFAULT =
            new MergePolicy(5, 300L << 20, Duration.ofHours(1).toNanos());

    public MergePolicy {
        if (deltasMax <= 0 || deltaBytesMax <= 0 || baseAgeNanosMax <= 0) {
            throw new IllegalArgumentException("every bound of a merge policy is positive");
        }
    }

    /// The first reason to merge `chain`; null if there is none.
    public @Nullable Trigger trigger(SnapshotChain chain, long baseAgeNanos) {
        if (chain.deltas() == 0) {
            return null;
        }
        if (chain.deltas() >= deltasMax) {
            return Trigger.CHAIN_LENGTH;
        }
        if (chain.deltaBytes() >= deltaBytesMax) {
            return Trigger.DELTA_BYTES;
        }
        return baseAgeNanos >= baseAgeNanosMax ? Trigger.CHECKPOINT_INTERVAL : null;
    }
}
