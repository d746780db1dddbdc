package io.balsa.server.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;

/// Protects HTTP/1.1 connections from gRPC's server, which takes them for connections of its own
/// that have not finished their handshake. It would close them after its time-out, and does not
/// know about open requests. This handler is the last in the pipeline, where gRPC's commands
/// arrive.
final class GrpcCommandHandler extends ChannelOutboundHandlerAdapter {
    private boolean draining;

    /// The server shuts down. Open requests may finish.
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        draining = true;
        context.channel().closeFuture().addListener(_ -> closed.trySuccess());
        context.pipeline().fireUserEventTriggered(new Http11Connection.Drain());
    }

    /// gRPC only writes its command to close at once here: either because the handshake seems to
    /// take too long, which is wrong, or because the time for shutting down is over.
    @Override
    public void write(ChannelHandlerContext context, Object command, ChannelPromise written) {
        ReferenceCountUtil.release(command);
        written.trySuccess();
        if (draining) {
            var _ = context.close();
        }
    }
}
