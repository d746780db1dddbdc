package io.balsa.server.net.http2;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/// Counts Netty's own responses to pings, settings and malformed streams that the socket has not
/// taken yet. Netty writes them while it decodes, whether or not the client reads. Confined to the
/// event loop.
final class UnsentWrites extends ChannelOutboundHandlerAdapter {
    /// A small buffer, a promise, and a place in a queue.
    private static final int WRITE_BYTES = 300;

    private boolean isDecoding;
    private int count;
    private final ChannelFutureListener onSent = _ -> count--;

    @Override
    public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
        count += isDecoding ? 1 : 0;
        var _ = context.write(bytes, isDecoding ? promise.unvoid().addListener(onSent) : promise);
    }

    void setDecoding(boolean isDecoding) {
        this.isDecoding = isDecoding;
    }

    long bytes() {
        return (long) count * WRITE_BYTES;
    }
}
