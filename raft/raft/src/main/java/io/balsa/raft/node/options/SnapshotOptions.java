package io.balsa.raft.node.options;

import io.balsa.base.time.Nanos;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Trigger;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// When a member takes snapshots and merges them, and how it sends them.
public record SnapshotOptions(
        SnapshotPolicy policy, MergePolicy merges, SnapshotTransferLimits transfer) {
    public static final SnapshotOptions DEFAULT =
            new SnapshotOptions(
                    SnapshotPolicy.DEFAULT, MergePolicy.DEFAULT, SnapshotTransferLimits.DEFAULT);

    /// The default options with the given policy.
    public static SnapshotOptions of(SnapshotPolicy policy) {
        return new SnapshotOptions(policy, DEFAULT.merges, DEFAULT.transfer);
    }

    /// Returns a copy with different transfer limits.
    public SnapshotOptions withTransfer(SnapshotTransferLimits limits) {
        return new SnapshotOptions(policy, merges, limits);
    }

    /// Decides when a member merges the deltas of its latest snapshot into a new base. The
    /// thresholds are checked after each snapshot, in this order.
    ///
    /// Each delta lengthens startup slightly and retains overwritten data. A merge rewrites the
    /// whole snapshot in the background.
    ///
    /// @param deltasMax the number of deltas
    /// @param deltaBytesMax the total size of the deltas
    /// @param baseAgeNanosMax the age of the base, in nanoseconds, counted from the member's start
    ///   at the earliest; [Long#MAX_VALUE] for no limit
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

    /// Decides when a member takes a snapshot automatically: as soon as one of these thresholds is
    /// reached since the last snapshot, provided that anything was applied.
    /// [io.balsa.raft.Trigger#snapshot] takes one at any time. Full snapshots of a large state are
    /// [taken less often][#isFullSnapshotDue].
    ///
    /// The entry and byte counts carry over a restart; the period starts again.
    ///
    /// @param entriesMax the number of applied entries; [Long#MAX_VALUE] for never
    /// @param bytesMax the approximate size of these entries in the log; [Long#MAX_VALUE] for never
    /// @param periodNanos the interval, in nanoseconds; [Long#MAX_VALUE] for never
    public record SnapshotPolicy(long entriesMax, long bytesMax, long periodNanos) {
        /// Takes snapshots only on request.
        public static final SnapshotPolicy MANUAL =
                new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

        /// Replaying this much after a restart takes about a second.
        public static final SnapshotPolicy DEFAULT =
                new SnapshotPolicy(100_000, 256L << 20, Long.MAX_VALUE);

        private static final long LARGE_BYTES = 1 << 20;
        private static final long EXPANSION_FACTOR = 4;

        public SnapshotPolicy {
            if (entriesMax <= 0 || bytesMax <= 0 || periodNanos <= 0) {
                throw new IllegalArgumentException("snapshot policy thresholds must be positive");
            }
        }

        /// Takes a snapshot after this many applied entries.
        public static SnapshotPolicy everyEntries(long entries) {
            return new SnapshotPolicy(entries, Long.MAX_VALUE, Long.MAX_VALUE);
        }

        /// Returns a copy that also takes a snapshot after this interval.
        public SnapshotPolicy withPeriod(Duration period) {
            return new SnapshotPolicy(entriesMax, bytesMax, Nanos.of(period));
        }

        /// Returns a copy that also takes a snapshot after this many bytes of applied entries.
        public SnapshotPolicy withBytesMax(long bytes) {
            return new SnapshotPolicy(entriesMax, bytes, periodNanos);
        }

        public boolean isReached(long entries, long bytes) {
            return entries >= entriesMax || bytes >= bytesMax;
        }

        /// Whether a full snapshot is due, given the size of the last one. One of more than 1 MiB
        /// is deferred until the log is a quarter of its size (Raft thesis §5.1.2). So snapshots
        /// write at most four times as much as the log does.
        public static boolean isFullSnapshotDue(long bytes, long wholeBytes) {
            return wholeBytes <= LARGE_BYTES || bytes >= wholeBytes / EXPANSION_FACTOR;
        }
    }

    /// Limits for sending snapshots and their files (`StateFiles`) to other members.
    ///
    /// If a receiver does not respond, the leader keeps probing for its position and serves other
    /// members meanwhile. Once it responds, the transfer resumes with the same snapshot: from what
    /// had arrived after a lost connection, from what is on its disk after a restart. Until then,
    /// the leader retains that snapshot and the log after it.
    ///
    /// The transfer restarts with the latest snapshot in three cases: after `attemptsMax *
    /// chunkTimeoutNanos` without a response, when the log after its snapshot was purged on request
    /// ([io.balsa.raft.Trigger#purge]), and when a new term begins. Received data is kept if the
    /// latest snapshot has the same [io.balsa.raft.log.snapshot.SnapshotId].
    ///
    /// @param chunkBytes the size of the blocks that a receiver requests; the smaller setting of
    ///   the two members counts
    /// @param windowBytes the maximum bytes that a receiver has requested and not yet written
    /// @param bytesPerSecondMax the rate limit, shared by all transfers
    /// @param chunkTimeoutNanos how long the other member may be silent before a message is
    ///   repeated; not a limit for the whole transfer
    /// @param attemptsMax the number of consecutive timeouts after which the transfer is aborted
    /// @param transfersMax the maximum number of concurrent transfers, not counting those to
    ///   unresponsive members
    public record SnapshotTransferLimits(
            int chunkBytes,
            int windowBytes,
            long bytesPerSecondMax,
            long chunkTimeoutNanos,
            int attemptsMax,
            int transfersMax) {
        public static final SnapshotTransferLimits DEFAULT =
                new SnapshotTransferLimits(256 << 10, 2 << 20, 64L << 20, 1_000_000_000L, 120, 2);

        public SnapshotTransferLimits {
            if (chunkBytes <= 0
                    || windowBytes < chunkBytes
                    || bytesPerSecondMax <= 0
                    || chunkTimeoutNanos <= 0
                    || attemptsMax <= 0
                    || transfersMax <= 0) {
                throw new IllegalArgumentException(
                        "every limit must be positive, and the window must hold at least"
                                + " one chunk");
            }
        }

        /// Returns a copy with a different chunk size.
        public SnapshotTransferLimits withChunkBytes(int bytes) {
            return new SnapshotTransferLimits(
                    bytes,
                    windowBytes,
                    bytesPerSecondMax,
                    chunkTimeoutNanos,
                    attemptsMax,
                    transfersMax);
        }

        /// Returns a copy with a different limit for bytes in flight.
        public SnapshotTransferLimits withWindowBytes(int bytes) {
            return new SnapshotTransferLimits(
                    chunkBytes,
                    bytes,
                    bytesPerSecondMax,
                    chunkTimeoutNanos,
                    attemptsMax,
                    transfersMax);
        }

        /// Returns a copy with a different rate limit.
        public SnapshotTransferLimits withBytesPerSecondMax(long bytes) {
            return new SnapshotTransferLimits(
                    chunkBytes, windowBytes, bytes, chunkTimeoutNanos, attemptsMax, transfersMax);
        }

        /// Returns a copy with a different chunk timeout.
        public SnapshotTransferLimits withChunkTimeout(Duration timeout) {
            return new SnapshotTransferLimits(
                    chunkBytes,
                    windowBytes,
                    bytesPerSecondMax,
                    Nanos.of(timeout),
                    attemptsMax,
                    transfersMax);
        }

        /// Returns a copy with a different number of attempts before a transfer is aborted.
        public SnapshotTransferLimits withAttemptsMax(int attempts) {
            return new SnapshotTransferLimits(
                    chunkBytes,
                    windowBytes,
                    bytesPerSecondMax,
                    chunkTimeoutNanos,
                    attempts,
                    transfersMax);
        }

        /// Returns a copy with a different number of concurrent transfers.
        public SnapshotTransferLimits withTransfersMax(int members) {
            return new SnapshotTransferLimits(
                    chunkBytes,
                    windowBytes,
                    bytesPerSecondMax,
                    chunkTimeoutNanos,
                    attemptsMax,
                    members);
        }
    }
}
