package io.balsa.server.startup;

import io.balsa.raft.transport.TransportLimits;
import io.balsa.server.config.ServerConfig;

/// The largest messages inside a member. All follow from the largest request of a client.
final class MessageSizeLimits {
    /// The largest overhead of a request, beside its keys and values.
    private static final int OVERHEAD_BYTES = 512 << 10;

    private MessageSizeLimits() {}

    /// The largest command, which is a client's request.
    static int commandBytesMax(ServerConfig config) {
        return config.limits().requests().requestBytesMax() + OVERHEAD_BYTES;
    }

    /// The largest command as JSON. In Base64, three bytes become four.
    static int jsonBytesMax(ServerConfig config) {
        return (int) Math.min(Integer.MAX_VALUE, 4L * commandBytesMax(config) / 3);
    }

    /// The limits between members. A frame must have room for the largest command.
    static TransportLimits peerLimits(ServerConfig config) {
        var usual = TransportLimits.DEFAULT;
        return new TransportLimits(
                usual.frameBytesTarget(),
                Math.max(usual.frameBytesMax(), 2 * commandBytesMax(config)),
                usual.queuedMessagesMax(),
                usual.queuedBytesMax(),
                FileDescriptors.ofProcess().peers(usual.connectionsMax()));
    }
}
