package io.balsa.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

import java.util.ArrayList;
import java.util.List;

/// Coalesces the small writes between two flushes into one buffer.
///
/// HTTP/2 writes a response as six tiny buffers. Queueing, sending and releasing each costs more
/// than copying it. Confined to the event loop of one connection.
final class WriteCoalescer extends ChannelOutboundHandlerAdapter {
    private static final int SMALL_BYTES_MAX = 1 << 10;
    private static final int JOINED_BYTES_MAX = 8 << 10;

    private final List<ByteBuf> buffers = new ArrayList<>();
    private final List<ChannelPromise> promises = new ArrayList<>();
    private int bytes;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf small && small.readableBytes() <= SMALL_BYTES_MAX) {
            buffers.add(small);
            promises.add(promise);
            bytes += small.readableBytes();
            if (bytes >= JOINED_BYTES_MAX) {
                writePending(context);
            }
        } else {
            if (buffers.size() == 1) {
                // The header of a large frame has nothing to be joined with.
                bytes = 0;
                var _ = context.write(buffers.removeLast(), promises.removeLast());
            }
            writePending(context);
            var _ = context.write(message, promise);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        writePending(context);
        context.flush();
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        writePending(context);
        var _ = context.close(promise);
    }

    /// Fails the pending writes, which releases their memory.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        writePending(context);
    }

    /// The buffer is sized exactly, because it may wait a long time for a slow client.
    private void writePending(ChannelHandlerContext context) {
        if (buffers.isEmpty()) {
            return;
        }
        var joined = context.alloc().ioBuffer(bytes, bytes);
        for (var buffer : buffers) {
            joined.writeBytes(buffer);
            buffer.release();
        }
        var waiting = promises.toArray(ChannelPromise[]::new);
        buffers.clear();
        promises.clear();
        bytes = 0;
        var written = context.write(joined);
        written.addListener(_ -> complete(waiting, written));
    }

    private static void complete(ChannelPromise[] promises, ChannelFuture written) {
        for (var promise : promises) {
            if (written.isSuccess()) {
                promise.trySuccess();
            } else {
                promise.tryFailure(written.cause());
            }
        }
    }
}
