package io.balsa.raft.core;

/// A leader's flow control limits. When one is reached, it waits or rejects proposals.
///
/// @param messageEntriesMax maximum entries in one [Message.AppendEntries]
/// @param messageBytesMax maximum payload bytes in one [Message.AppendEntries]; a larger entry is
///   sent alone
/// @param inFlightMessagesMax maximum messages with entries in flight to one follower
/// @param inFlightBytesMax maximum payload bytes in flight to one follower. A follower with a slow
///   disk buffers as much again
/// @param uncommittedEntriesMax maximum entries in the leader's log that are not yet durable on a
///   quorum or on the leader itself
/// @param uncommittedBytesMax maximum payload bytes of such proposals; a larger one is accepted
///   alone
public record Limits(
        int messageEntriesMax,
        int messageBytesMax,
        int inFlightMessagesMax,
        long inFlightBytesMax,
        long uncommittedEntriesMax,
        long uncommittedBytesMax) {

    public static final Limits DEFAULT =
            new Limits(4_096, 1 << 20, 128, 16L << 20, 65_536, 64L << 20);

    public Limits {
        if (messageEntriesMax <= 0
                || messageBytesMax <= 0
                || inFlightMessagesMax <= 0
                || inFlightBytesMax <= 0
                || uncommittedEntriesMax <= 0
                || uncommittedBytesMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }

    public Limits withMessageEntriesMax(int entries) {
        return new Limits(
                entries,
                messageBytesMax,
                inFlightMessagesMax,
                inFlightBytesMax,
                uncommittedEntriesMax,
                uncommittedBytesMax);
    }

    public Limits withInFlight(int messages, long bytes) {
        return new Limits(
                messageEntriesMax,
                messageBytesMax,
                messages,
                bytes,
                uncommittedEntriesMax,
                uncommittedBytesMax);
    }

    public Limits withUncommittedBytesMax(long bytes) {
        return new Limits(
                messageEntriesMax,
                messageBytesMax,
                inFlightMessagesMax,
                inFlightBytesMax,
                uncommittedEntriesMax,
                bytes);
    }

    /// After this many messages with entries, half of a follower's window may be full.
    int halfWindowMessages() {
        return (int) Math.min(inFlightMessagesMax, inFlightBytesMax / messageBytesMax) / 2;
    }
}
