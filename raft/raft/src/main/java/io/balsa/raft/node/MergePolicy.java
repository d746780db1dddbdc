package io.balsa.raft.node;

import io.balsa.raft.log.snapshot.SnapshotChain;
import io.balsa.raft.node.metrics.SnapshotMerge.Trigger;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// Decides when a member merges the deltas of its latest snapshot into a new base. The thresholds
/// are checked after each snapshot, in this order.
///
/// Each delta lengthens startup slightly and retains overwritten data. A merge rewrites the whole
/// snapshot in the background.
///
/// @param deltasMax the number of deltas
/// @param deltaBytesMax the total size of the deltas
/// @param baseAgeNanosMax the age of the base, in nanoseconds, counted from the member's start at
///   the earliest; [Long#MAX_VALUE] for no limit
public record MergePolicy(int deltasMax, long deltaBytesMax, long baseAgeNanosMax) {
    public static final MergePolicy DEFAULT =
            new MergePolicy(5, 300L << 20, Duration.ofHours(1).toNanos());

    public MergePolicy {
        if (deltasMax <= 0 || deltaBytesMax <= 0 || baseAgeNanosMax <= 0) {
            throw new IllegalArgumentException("merge policy thresholds must be positive");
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
