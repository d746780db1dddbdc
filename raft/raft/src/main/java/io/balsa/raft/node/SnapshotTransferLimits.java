package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import java.time.Duration;

/// Limits for sending snapshots and their files ([StateFiles]) to other members.
///
/// If a receiver does not respond, the leader keeps probing for its position and serves other
/// members meanwhile. Once it responds, the transfer resumes with the same snapshot: from what had
/// arrived after a lost connection, from what is on its disk after a restart. Until then, the
/// leader retains that snapshot and the log after it.
///
/// The transfer restarts with the latest snapshot in three cases: after `attemptsMax *
/// chunkTimeoutNanos` without a response, when the log after its snapshot was purged on request
/// ([Trigger#purge]), and when a new term begins. Received data is kept if the latest snapshot has
/// the same [io.balsa.raft.log.snapshot.SnapshotId].
///
/// @param chunkBytes the size of the blocks that a receiver requests; the smaller setting of the
///   two members counts
/// @param windowBytes the maximum bytes that a receiver has requested and not yet written
/// @param bytesPerSecondMax the rate limit, shared by all transfers
/// @param chunkTimeoutNanos how long the other member may be silent before a message is repeated;
///   not a limit for the whole transfer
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
                chunkBytes, bytes, bytesPerSecondMax, chunkTimeoutNanos, attemptsMax, transfersMax);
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
