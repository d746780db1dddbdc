package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import java.time.Duration;

/// Limits for sending snapshots to other members.
///
/// If a receiver does not answer, the leader keeps asking it for its position, and serves other
/// members meanwhile. When the receiver answers, the transfer continues with the same snapshot:
/// after a lost connection with everything that had arrived, after a restart with what is on its
/// disk. Until then, the leader keeps that snapshot and the log after it.
///
/// The transfer starts again with the newest snapshot in three cases: after `attemptsMax *
/// chunkTimeoutNanos` without an answer, when the log after its snapshot was purged on request
/// ([Trigger#purge]), and when a new term begins. Data that has arrived is kept if the newest
/// snapshot has the same [io.balsa.raft.log.snapshot.SnapshotId].
///
/// @param chunkBytes the content of one message
/// @param windowBytes the most bytes in flight to one member without an answer
/// @param bytesPerSecondMax the most bytes per second to all members together
/// @param chunkTimeoutNanos how long to wait for an answer before asking the receiver for its
///   position; not a limit for the whole transfer
/// @param attemptsMax after this many questions in a row without an answer, the transfer is given
///   up
/// @param transfersMax how many members get a snapshot at the same time; those that do not answer
///   are not counted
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
                    "every limit must be positive, and a window hold a chunk at least");
        }
    }

    /// A copy with another size of a message.
    public SnapshotTransferLimits withChunkBytes(int bytes) {
        return new SnapshotTransferLimits(
                bytes,
                windowBytes,
                bytesPerSecondMax,
                chunkTimeoutNanos,
                attemptsMax,
                transfersMax);
    }

    /// A copy with another limit for bytes in flight.
    public SnapshotTransferLimits withWindowBytes(int bytes) {
        return new SnapshotTransferLimits(
                chunkBytes, bytes, bytesPerSecondMax, chunkTimeoutNanos, attemptsMax, transfersMax);
    }

    /// A copy with another limit for bytes per second.
    public SnapshotTransferLimits withBytesPerSecondMax(long bytes) {
        return new SnapshotTransferLimits(
                chunkBytes, windowBytes, bytes, chunkTimeoutNanos, attemptsMax, transfersMax);
    }

    /// A copy with another time to wait for an answer.
    public SnapshotTransferLimits withChunkTimeout(Duration patience) {
        return new SnapshotTransferLimits(
                chunkBytes,
                windowBytes,
                bytesPerSecondMax,
                Nanos.of(patience),
                attemptsMax,
                transfersMax);
    }

    /// A copy with another number of unanswered questions before the transfer is given up.
    public SnapshotTransferLimits withAttemptsMax(int tries) {
        return new SnapshotTransferLimits(
                chunkBytes, windowBytes, bytesPerSecondMax, chunkTimeoutNanos, tries, transfersMax);
    }

    /// A copy with another number of members served at the same time.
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
