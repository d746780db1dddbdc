package io.balsa.server.port;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.http.RequestDecoder;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.grpc.GrpcConnection;
import io.balsa.server.port.grpc.GrpcHeaders;
import io.balsa.server.port.grpc.GrpcServices;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http2.Http2Handler;
import io.balsa.server.port.http2.Http2Handler.Http2Exchange;
import io.balsa.server.port.http2.Http2Output;
import io.balsa.server.port.limit.ClientConnection;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.tls.TlsFailures;
import io.balsa.tls.netty.NettyTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.util.List;

/// The first handler of a connection. It waits for enough bytes to tell HTTP/2 from HTTP/1.1, adds
/// the handlers for that protocol, and removes itself. They then get everything that has arrived.
final class ProtocolChoice extends ByteToMessageDecoder {
    private static final String DECODER = "http-decoder";
    private static final String ENCODER = "http-encoder";

    /// A displaced connection holds its file descriptor until its event loop has closed it.
    private static final int CLOSING_MAX = 32;

    private final ClientPort.Listener listener;
    private final HttpHandler handler;
    private final GrpcServices services;
    private final ClientConnection.Port port;
    private final ClientPortLimits limits;
    private final CallCounts calls;

    private @Nullable ClientConnection client;
    private @Nullable Future<?> handshakeTimer;
    private boolean isPlaintext;

    ProtocolChoice(
            ClientPort.Listener listener,
            GrpcServices services,
            ClientConnection.Port port,
            CallCounts calls) {
        this.listener = listener;
        this.handler = listener.handlers().http();
        this.services = services;
        this.port = port;
        this.limits = port.limits();
        this.calls = calls;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        var connections = port.sockets();
        var count = connections.incrementAndGet();
        context.channel().closeFuture().addListener(_ -> connections.decrementAndGet());
        if (count > limits.connectionsMax() + CLOSING_MAX) {
            var _ = context.close();
            return;
        }
        client = new ClientConnection(context.channel(), port, listener.tls() != null);
        var timeoutNanos = limits.timeouts().handshakeTimeoutNanos();
        handshakeTimer = client.throttle().disconnectAfter(timeoutNanos);
        var tls = listener.tls();
        if (tls != null) {
            context.pipeline().addBefore(context.name(), null, new TlsDetector(tls, timeoutNanos));
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (handshakeTimer != null) {
            handshakeTimer.cancel(false);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof TlsDetector.Plaintext) {
            isPlaintext = true;
        } else if (event instanceof ClientConnection.Drain) {
            var _ = context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        port.memory().checkOutOfMemory(failure);
        var _ = context.close();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (client == null) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (isPlaintext && !listener.isTlsOptional()) {
            reject(context, in, "this port requires TLS: use https://");
            return;
        }

        switch (DetectedProtocol.of(in)) {
            case UNDECIDED -> {}
            case HTTP2 -> serveHttp2(context, in, client);
            case HTTP1 -> serveHttp1(context, null);
            case TLS -> reject(context, in, "this port serves plaintext, not TLS");
            case GARBAGE -> reject(context, in, "neither HTTP/1.1 nor HTTP/2");
        }
    }

    private void serveHttp2(ChannelHandlerContext context, ByteBuf in, ClientConnection client) {
        if (!handler.acceptsHttp2()) {
            in.skipBytes(in.readableBytes());
            var _ = context.close();
            return;
        }
        Http2Handler.addAfter(
                context,
                client,
                output -> exchanges(output, client),
                () -> handler.rejected(HttpResponse.error(503, port.memory().inputsFull())));
        context.pipeline().remove(this);
    }

    private Http2Exchange.Factory exchanges(Http2Output output, ClientConnection client) {
        var grpc = new GrpcConnection(services, output, client, calls);
        return (stream, headers) ->
                GrpcHeaders.isCall(headers)
                        ? grpc.begin(stream, headers)
                        : new Http2Request(stream, output, handler, client).open(headers);
    }

    private void serveHttp1(ChannelHandlerContext context, @Nullable HttpResponse rejection) {
        if (context.channel().config() instanceof EpollSocketChannelConfig socket) {
            // In seconds. An idle stream has no other way to detect a dead client.
            socket.setTcpKeepIdle(60).setTcpKeepIntvl(15).setTcpKeepCnt(4);
        }
        var pipeline = context.pipeline();
        var decoder = new RequestDecoder(limits.httpHeadBytesMax());
        pipeline.addAfter(context.name(), DECODER, decoder);
        pipeline.addAfter(DECODER, ENCODER, new HttpResponseEncoder());
        var connection =
                new Http11Connection(handler, limits, requireNonNull(client), decoder, rejection);
        pipeline.addAfter(ENCODER, null, connection);
        pipeline.remove(this);
    }

    private void reject(ChannelHandlerContext context, ByteBuf in, String why) {
        in.skipBytes(in.readableBytes());
        serveHttp1(context, HttpResponse.error(400, why));
    }

    /// The protocol of a connection, detected from its first bytes.
    enum DetectedProtocol {
        /// More bytes are needed.
        UNDECIDED,
        /// The HTTP/2 connection preface (RFC 9113 §3.4).
        HTTP2,
        /// The start of an HTTP/1.1 request, probably.
        HTTP1,
        /// A TLS handshake, on a port without TLS.
        TLS,
        /// No known protocol.
        GARBAGE;

        private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
        private static final int TLS_HANDSHAKE = 0x16;

        /// Inspects the readable bytes of `buffer` without consuming them.
        static DetectedProtocol of(ByteBuf buffer) {
            var length = Math.min(buffer.readableBytes(), PREFACE.length);
            for (var i = 0; i < length; i++) {
                if (buffer.getByte(buffer.readerIndex() + i) != PREFACE[i]) {
                    return unlessHttp2(buffer.getUnsignedByte(buffer.readerIndex()));
                }
            }
            return length == PREFACE.length ? HTTP2 : UNDECIDED;
        }

        /// A request begins with its method, in practice a letter. Servers should ignore an empty
        /// line before it (RFC 9112 §2.2).
        private static DetectedProtocol unlessHttp2(int first) {
            var letter = (first >= 'A' && first <= 'Z') || (first >= 'a' && first <= 'z');
            if (letter || first == '\r' || first == '\n') {
                return HTTP1;
            }
            return first == TLS_HANDSHAKE ? TLS : GARBAGE;
        }
    }

    /// The first handler of a connection on a port with TLS. It adds the TLS handler. A client
    /// without TLS is let through with the event [Plaintext], so that it gets a message.
    static final class TlsDetector extends OptionalSslHandler {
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
        protected SslHandler newSslHandler(
                ChannelHandlerContext context, SslContext currentContext) {
            var handler = tls.accept(context.channel(), handshakeTimeoutNanos);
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
}
