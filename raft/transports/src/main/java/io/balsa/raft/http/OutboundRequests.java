package io.balsa.raft.http;

import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.text.PrintableText;
import io.balsa.raft.http.HttpProtocol.RequestPaths;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.OutboundChannel;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol.OutboundStream;
import io.balsa.raft.net.protocol.TransportProtocol.StreamListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import java.net.InetSocketAddress;

/// A connection to another member. Requests are pipelined, and responses arrive in order (RFC 9112
/// §9.3.2). Runs on the event loop only.
final class OutboundRequests extends SimpleChannelInboundHandler<FullHttpResponse>
        implements OutboundStream, OutboundChannel.FrameWriter {
    /// With frames of the target size, this equals gRPC's window.
    private static final int REQUESTS_MAX = 16;

    private final OutboundChannel connection;
    private final int frameBytesMax;
    private final String host;
    private final String path;
    private int inFlight;

    OutboundRequests(InetSocketAddress address, TrafficKind traffic, SocketSettings sockets) {
        this.connection = new OutboundChannel(address, sockets, this);
        this.frameBytesMax = sockets.limits().frameBytesMax();
        this.host = address.getHostString() + ":" + address.getPort();
        this.path = RequestPaths.path(traffic);
    }

    @Override
    public void open(StreamListener listener) {
        connection.open(
                listener, new HttpClientCodec(), new HttpObjectAggregator(frameBytesMax), this);
    }

    @Override
    public boolean isReady() {
        return inFlight < REQUESTS_MAX && connection.isReady();
    }

    @Override
    public void write(OutboundFrame frame) {
        connection.write(frame);
    }

    @Override
    public void send(OutboundFrame frame, Channel connected) {
        inFlight++;
        connected
                .writeAndFlush(request(content(frame, connected)))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private static ByteBuf content(OutboundFrame frame, Channel channel) {
        var content = channel.alloc().buffer(Math.toIntExact(frame.bytes()));
        frame.writeTo(content);
        return content;
    }

    private FullHttpRequest request(ByteBuf content) {
        var request = new DefaultFullHttpRequest(HTTP_1_1, HttpMethod.POST, path, content);
        request.headers()
                .set(HttpHeaderNames.HOST, host)
                .set(HttpHeaderNames.CONTENT_TYPE, RequestPaths.CONTENT_TYPE)
                .set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        return request;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
        if (connection.isClosed()) {
            return;
        }
        var wasReady = isReady();
        inFlight--;
        if (response.decoderResult().isFailure()) {
            connection.end(
                    Disconnect.rejection(
                            "it does not respond in HTTP/1.1; if it has raft.transport ="
                                    + " \"grpc\", give all members the same raft.transport"));
        } else if (response.status().equals(HttpResponseStatus.OK)) {
            connection.listener().onFrame(ByteBufUtil.getBytes(response.content()));
        } else if (!response.status().equals(HttpResponseStatus.NO_CONTENT)) {
            connection.end(errorOf(response));
        }
        if (!wasReady && isReady()) {
            connection.listener().onReady();
        }
    }

    /// A member's response says what to do. Other servers may send anything, of any length.
    private static Disconnect errorOf(FullHttpResponse response) {
        var body = PrintableText.brief(response.content().toString(UTF_8));
        return Disconnect.announced(
                response.status().equals(HttpResponseStatus.SERVICE_UNAVAILABLE),
                "it responded with %s: %s".formatted(response.status(), body));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (isReady()) {
            connection.listener().onReady();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            connection.end(Disconnect.of(handshake.cause()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        connection.end(Disconnect.CLOSED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        connection.end(Disconnect.of(cause));
    }

    @Override
    public void close(CloseReason closeReason, String why) {
        connection.close();
    }
}
