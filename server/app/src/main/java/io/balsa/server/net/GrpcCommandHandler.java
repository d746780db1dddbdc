package io.balsa.server.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;

/// Shields HTTP/1.1 connections from the gRPC server, which sees them as its own connections stuck
/// in the handshake. It would close them after its handshake timeout, and knows nothing of their
/// requests in progress. This handler is last in the pipeline, where gRPC's commands arrive.
final class GrpcCommandHandler extends ChannelOutboundHandlerAdapter {
    private boolean draining;

    /// The server is shutting down. Requests in progress may finish.
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        draining = true;
        context.channel().closeFuture().addListener(_ -> closed.trySuccess());
        context.pipeline().fireUserEventTriggered(new Http11Connection.Drain());
    }

    /// The only command that gRPC writes here is a forced close: either for its handshake timeout,
    /// which does not apply, or because the drain timeout has expired.
    @Override
    public void write(ChannelHandlerContext context, Object command, ChannelPromise written) {
        ReferenceCountUtil.release(command);
        written.trySuccess();
        if (draining) {
            var _ = context.close();
        }
    }
}
