package io.balsa.raft.net.protocol;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;

import java.util.concurrent.TimeUnit;

/// Closes a connection so that the other side can read the last message.
///
/// If a connection is closed with unread data, the kernel resets it, and the other side may never
/// see the message. So this half-closes it and waits briefly for the other side to close first.
public final class GracefulClose {
    /// How long the other side has to read the message.
    private static final long MILLIS_MAX = 1_000;

    private GracefulClose() {}

    /// Sends `message`, and then closes `channel`.
    public static void sendAndClose(Channel channel, Object message) {
        channel.writeAndFlush(message).addListener(unused -> halfClose(channel));
    }

    /// The same from a handler's position in the pipeline, so that later handlers do not see
    /// `message`.
    public static void sendAndClose(ChannelHandlerContext context, Object message) {
        context.writeAndFlush(message).addListener(unused -> halfClose(context.channel()));
    }

    private static void halfClose(Channel channel) {
        var unused =
                channel.eventLoop()
                        .schedule(() -> drop(channel), MILLIS_MAX, TimeUnit.MILLISECONDS);
        if (channel instanceof DuplexChannel duplex) {
            var ignored = duplex.shutdownOutput();
        }
    }

    private static void drop(Channel channel) {
        var unused = channel.close();
    }
}
