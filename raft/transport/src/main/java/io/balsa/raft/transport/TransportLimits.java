package io.balsa.raft.transport;

/// Limits for frames, queues and connections.
///
/// @param frameBytesTarget when its messages reach this size, a frame is sent; a larger message is
///   sent alone
/// @param frameBytesMax the largest frame that is sent and accepted; the same on all members of a
///   cluster, and larger than any entry
/// @param queuedMessagesMax the most messages that wait for one member
/// @param queuedBytesMax the most payload bytes that wait for one member
/// @param connectionsMax the most connections that are accepted at a time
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
                    "limits are positive, a frame's target is at most its maximum, and that at most"
                            + " "
                            + FRAME_BYTES_LIMIT);
        }
    }
}
