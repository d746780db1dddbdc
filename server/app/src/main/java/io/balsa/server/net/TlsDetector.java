package io.balsa.server.net;

import io.balsa.raft.transport.RateLimitedLog;
import io.balsa.tls.TlsFailures;
import io.balsa.tls.netty.NettyTls;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;

import org.slf4j.LoggerFactory;

/// The first handler of a connection on a port with TLS. It adds the TLS handler. A client without
/// TLS is let through with the event [Plaintext], so that it gets a message.
final class TlsDetector extends OptionalSslHandler {
    /// The event for a client without TLS.
    record Plaintext() {}

    private static final RateLimitedLog LOG =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(TlsDetector.class));

    private final NettyTls tls;
    private final long handshakeTimeoutNanos;

    TlsDetector(NettyTls tls, long handshakeTimeoutNanos) {
        super(tls.context());
        this.tls = tls;
        this.handshakeTimeoutNanos = handshakeTimeoutNanos;
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext currentContext) {
        var handler = tls.handler(context.alloc(), handshakeTimeoutNanos);
        context.pipeline().addAfter(context.name(), null, new FailedHandshakes());
        return handler;
    }

    @Override
    protected ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
        context.fireUserEventTriggered(new Plaintext());
        return new ChannelInboundHandlerAdapter();
    }

    /// Hides TLS failures, which close a connection anyway, from later handlers.
    private static final class FailedHandshakes extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            var why = TlsFailures.explain(failure);
            if (why.isEmpty()) {
                context.fireExceptionCaught(failure);
            } else {
                var client = context.channel().remoteAddress();
                LOG.warn(
                        why.get(),
                        "closed the connection of client %s: %s".formatted(client, why.get()));
                var _ = context.close();
            }
        }
    }
}
