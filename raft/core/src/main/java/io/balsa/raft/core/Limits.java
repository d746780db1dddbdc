package io.balsa.raft.core;

/// Limits of a leader. Beyond them, it waits or refuses.
///
/// @param messageEntriesMax the most entries in one [Message.AppendEntries]
/// @param messageBytesMax the most payload bytes in one [Message.AppendEntries]; a larger entry is
///   sent alone
/// @param inFlightMessagesMax the most messages with entries in flight to one follower
/// @param inFlightBytesMax the most payload bytes in flight to one follower
/// @param uncommittedEntriesMax the most entries in the leader's log that are not on the disks of a
///   quorum or not on its own
/// @param uncommittedBytesMax the most payload bytes of such proposals; a larger one is accepted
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
}
