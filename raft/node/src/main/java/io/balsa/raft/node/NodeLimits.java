package io.balsa.raft.node;

import io.balsa.raft.node.runtime.Nanos;

import java.time.Duration;

/// Limits of a member outside the protocol. Beyond a limit, requests fail at once with an error
/// that names it.
///
/// @param commandBytesMax the largest command
/// @param inboxRequestsMax the most proposals and reads that wait to be processed
/// @param inboxRequestBytesMax the most bytes of commands among them
/// @param inboxMessagesMax the most messages of other members that wait to be processed; more are
///   dropped, and sent again later
/// @param inboxMessageBytesMax the most bytes of entries and commands in them
/// @param readsMax the most reads without an answer
/// @param entryCacheBytesMax the most bytes of recent entries in memory, so that members that keep
///   up cause no reads from disk; entries that all members have are not kept
/// @param unappliedBytesMax the most bytes of entries that are committed and not applied; beyond
///   that, proposals are refused until the state machine has caught up
/// @param requestTimeoutNanos how long to wait for an answer, in nanoseconds, unless the caller
///   says otherwise: 10 s by default; [Long#MAX_VALUE] for no limit
public record NodeLimits(
        int commandBytesMax,
        int inboxRequestsMax,
        long inboxRequestBytesMax,
        int inboxMessagesMax,
        long inboxMessageBytesMax,
        int readsMax,
        long entryCacheBytesMax,
        long unappliedBytesMax,
        long requestTimeoutNanos) {

    /// The approximate memory of an entry without its payload. Included in the limits, so that many
    /// small entries count, too.
    public static final long ENTRY_BYTES = 128;

    public static final NodeLimits DEFAULT =
            new NodeLimits(
                    2 << 20,
                    65_536,
                    64L << 20,
                    16_384,
                    64L << 20,
                    65_536,
                    16L << 20,
                    64L << 20,
                    10_000_000_000L);

    public NodeLimits {
        if (commandBytesMax <= 0
                || inboxRequestsMax <= 0
                || inboxRequestBytesMax <= 0
                || inboxMessagesMax <= 0
                || inboxMessageBytesMax <= 0
                || readsMax <= 0
                || entryCacheBytesMax <= 0
                || unappliedBytesMax <= 0
                || requestTimeoutNanos <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }

    /// A copy with another limit for commands.
    public NodeLimits withCommandBytesMax(int bytes) {
        return new NodeLimits(
                bytes,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                inboxMessageBytesMax,
                readsMax,
                entryCacheBytesMax,
                unappliedBytesMax,
                requestTimeoutNanos);
    }

    /// A copy with another default for how long to wait for an answer.
    public NodeLimits withRequestTimeout(Duration patience) {
        return new NodeLimits(
                commandBytesMax,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                inboxMessageBytesMax,
                readsMax,
                entryCacheBytesMax,
                unappliedBytesMax,
                Nanos.of(patience));
    }
}
