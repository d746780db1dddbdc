package io.balsa.raft.node.options;

import io.balsa.base.time.Nanos;
import io.balsa.raft.net.PeerMessage;

import java.time.Duration;

/// A member's limits outside the protocol. A request that exceeds a limit fails immediately, with
/// an error that names the limit.
///
/// @param commandBytesMax the maximum size of a command
/// @param inboxRequestsMax the maximum number of queued proposals and reads
/// @param inboxRequestBytesMax the maximum total size of their commands
/// @param inboxMessagesMax the maximum number of queued peer messages; further ones are dropped and
///   later retransmitted
/// @param inboxMessageBytesMax the maximum total size of their entries and commands
/// @param readsMax the maximum number of pending reads
/// @param entryCacheBytesMax the size of the cache of recent entries, which spares disk reads for
///   followers that keep up; entries that all members have are evicted
/// @param unappliedBytesMax the maximum total size of committed but unapplied entries; above it,
///   proposals are rejected until the state machine catches up
/// @param requestTimeoutNanos the default request timeout, in nanoseconds: 10 s; [Long#MAX_VALUE]
///   for none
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

    /// The approximate memory overhead of an entry. The byte limits include it, so that many small
    /// entries count too.
    public static final long ENTRY_BYTES = PeerMessage.ENTRY_BYTES;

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

    /// Returns a copy with a different maximum command size.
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

    public NodeLimits withInboxMessageBytesMax(long bytes) {
        return new NodeLimits(
                commandBytesMax,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                bytes,
                readsMax,
                entryCacheBytesMax,
                unappliedBytesMax,
                requestTimeoutNanos);
    }

    public NodeLimits withReadsMax(int reads) {
        return new NodeLimits(
                commandBytesMax,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                inboxMessageBytesMax,
                reads,
                entryCacheBytesMax,
                unappliedBytesMax,
                requestTimeoutNanos);
    }

    public NodeLimits withEntryCacheBytesMax(long bytes) {
        return new NodeLimits(
                commandBytesMax,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                inboxMessageBytesMax,
                readsMax,
                bytes,
                unappliedBytesMax,
                requestTimeoutNanos);
    }

    /// Returns a copy with a different default request timeout.
    public NodeLimits withRequestTimeout(Duration timeout) {
        return new NodeLimits(
                commandBytesMax,
                inboxRequestsMax,
                inboxRequestBytesMax,
                inboxMessagesMax,
                inboxMessageBytesMax,
                readsMax,
                entryCacheBytesMax,
                unappliedBytesMax,
                Nanos.of(timeout));
    }
}
