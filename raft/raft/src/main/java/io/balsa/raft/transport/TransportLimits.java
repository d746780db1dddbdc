package io.balsa.raft.transport;

/// Limits for frames, queues and connections.
///
/// @param frameBytesTarget the size at which a batch of messages is sent as a frame; a larger
///   message is sent alone
/// @param frameBytesMax the maximum frame size, sent or received; must be the same on all members
///   and larger than any entry
/// @param queuedMessagesMax the maximum number of messages queued for one member
/// @param queuedBytesMax the maximum payload bytes queued for one member
/// @param connectionsMax the maximum number of inbound connections
public record TransportLimits(
        int frameBytesTarget,
        int frameBytesMax,
        int queuedMessagesMax,
        long queuedBytesMax,
        int connectionsMax) {

    public static final TransportLimits DEFAULT =
            new TransportLimits(256 << 10, 16 << 20, 16_384, 64L << 20, 256);

    private static final int FRAME_BYTES_LIMIT = 512 << 20;

    public TransportLimits {
        if (frameBytesTarget <= 0
                || frameBytesMax < frameBytesTarget
                || frameBytesMax > FRAME_BYTES_LIMIT
                || queuedMessagesMax <= 0
                || queuedBytesMax <= 0
                || connectionsMax <= 0) {
            throw new IllegalArgumentException(
                    "limits must be positive, frameBytesTarget at most frameBytesMax,"
                            + " and frameBytesMax at most "
                            + FRAME_BYTES_LIMIT);
        }
    }
}
