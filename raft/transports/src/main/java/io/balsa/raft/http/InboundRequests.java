package io.balsa.raft.http;

import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.http.HttpProtocol.RequestPaths;
import io.balsa.raft.net.protocol.CloseReason;
import io.balsa.raft.net.protocol.GracefulClose;
import io.balsa.raft.net.protocol.InboundFrame;
import io.balsa.raft.net.protocol.InboundStreams;
import io.balsa.raft.net.protocol.InboundStreams.InboundStream;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.protocol.TransportProtocol.FrameStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

import org.jspecify.annotations.Nullable;

/// A connection from another member, and its requests, in order. Runs on the event loop only.
///
/// A valid request gets `204`, or `200` with a frame that identifies this member or echoes a ping.
/// An invalid one gets an error message with the remedy, and the connection is closed.
final class InboundRequests extends SimpleChannelInboundHandler<HttpObject> implements FrameStream {
    /// Enough for a handshake.
    private static final int START_BYTES = 4 << 10;

    private final Channel channel;
    private final InboundStream inbound;
    private final int bytesMax;
    private @Nullable InboundFrame body;

    /// The first bytes of a large body, until its sender is admitted.
    private @Nullable InboundFrame start;

    private @Nullable TrafficKind traffic;
    private @Nullable HttpResponseStatus errorStatus;
    private boolean hasResponded;
    private boolean isLast;
    private boolean isClosed;

    /// @param bytesMax the largest body
    InboundRequests(Channel channel, InboundStreams inboundStreams, int bytesMax) {
        this.channel = channel;
        this.inbound = inboundStreams.receive(this, channel.remoteAddress());
        this.bytesMax = bytesMax;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (isClosed) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            reject(
                    HttpResponseStatus.BAD_REQUEST,
                    "invalid HTTP/1.1: " + part.decoderResult().cause().getMessage());
            return;
        }
        if (part instanceof HttpRequest request) {
            onRequest(request);
        }
        if (part instanceof HttpContent content && start != null) {
            onStart(start, content.content());
        }
        if (part instanceof HttpContent content && body != null && !isClosed) {
            body.add(content.content());
            if (part instanceof LastHttpContent) {
                onBody(body.bytes());
            }
        }
    }

    private void onStart(InboundFrame first, ByteBuf content) {
        first.add(content);
        if (first.isComplete()) {
            start = null;
            inbound.admitSender(first.bytes());
            if (body != null) {
                body.add(Unpooled.wrappedBuffer(first.bytes()));
            }
        }
    }

    private void onRequest(HttpRequest request) {
        isLast = !HttpUtil.isKeepAlive(request);
        traffic = RequestPaths.traffic(request.uri());
        if (traffic == null) {
            reject(
                    HttpResponseStatus.NOT_FOUND,
                    ("a request to %s: this is the peer port, which serves"
                                    + " only /raft/vote, /raft/append and /raft/snapshot;"
                                    + " clients use the client port")
                            .formatted(request.uri()));
        } else if (!request.method().equals(HttpMethod.POST)) {
            reject(
                    HttpResponseStatus.METHOD_NOT_ALLOWED,
                    "a request with %s: use POST".formatted(request.method()));
        } else if (!isFrame(request)) {
            reject(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE,
                    "an unsupported content type: send " + RequestPaths.CONTENT_TYPE);
        } else {
            onLength(request);
        }
    }

    private static boolean isFrame(HttpRequest request) {
        return RequestPaths.CONTENT_TYPE.equals(
                request.headers().get(HttpHeaderNames.CONTENT_TYPE));
    }

    private void onLength(HttpRequest request) {
        var length = HttpUtil.getContentLength(request, -1L);
        if (length < 0) {
            reject(
                    HttpResponseStatus.LENGTH_REQUIRED,
                    "a body without Content-Length: add the header");
        } else if (length > bytesMax) {
            inbound.rejectOversize(length);
        } else {
            body = new InboundFrame((int) length);
            start =
                    length > InboundStream.UNIDENTIFIED_BYTES_MAX
                            ? new InboundFrame(START_BYTES)
                            : null;
            if (HttpUtil.is100ContinueExpected(request)) {
                channel.writeAndFlush(
                                new DefaultFullHttpResponse(HTTP_1_1, HttpResponseStatus.CONTINUE))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
        }
    }

    private void onBody(byte[] bytes) {
        body = null;
        hasResponded = false;
        if (traffic != null) {
            inbound.onRequest(bytes, traffic);
        }
        if (!hasResponded && !isClosed) {
            respond(HttpResponseStatus.NO_CONTENT, Unpooled.EMPTY_BUFFER);
        }
    }

    /// A response holds at most one frame. If a request has both a handshake and a ping, the
    /// response is that to the ping.
    @Override
    public void write(OutboundFrame frame) {
        if (hasResponded) {
            return;
        }
        var content = channel.alloc().buffer(Math.toIntExact(frame.bytes()));
        frame.writeTo(content);
        respond(HttpResponseStatus.OK, content);
    }

    private void respond(HttpResponseStatus status, ByteBuf content) {
        hasResponded = true;
        var response = new DefaultFullHttpResponse(HTTP_1_1, status, content);
        if (content.isReadable()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, RequestPaths.CONTENT_TYPE);
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        }
        if (isLast) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        channel.writeAndFlush(response)
                .addListener(
                        isLast
                                ? ChannelFutureListener.CLOSE
                                : ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public boolean isReady() {
        return channel.isWritable();
    }

    private void reject(HttpResponseStatus status, String request) {
        errorStatus = status;
        inbound.reject(CloseReason.MALFORMED, request);
    }

    @Override
    public void close(CloseReason closeReason, String why) {
        isClosed = true;
        body = null;
        var content = Unpooled.copiedBuffer(why + "\n", UTF_8);
        var status = errorStatus == null ? status(closeReason) : errorStatus;
        var response = new DefaultFullHttpResponse(HTTP_1_1, status, content);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes())
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        if (HttpResponseStatus.METHOD_NOT_ALLOWED.equals(errorStatus)) {
            response.headers().set(HttpHeaderNames.ALLOW, HttpMethod.POST);
        }
        GracefulClose.sendAndClose(channel, response);
    }

    private static HttpResponseStatus status(CloseReason closeReason) {
        return switch (closeReason) {
            case DONE -> HttpResponseStatus.OK;
            case HANDSHAKE_TIMEOUT -> HttpResponseStatus.REQUEST_TIMEOUT;
            case HANDSHAKE_REJECTED -> HttpResponseStatus.FORBIDDEN;
            case MALFORMED -> HttpResponseStatus.BAD_REQUEST;
            case OVERSIZE -> HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
            case NOT_READING -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case REPLACED -> HttpResponseStatus.CONFLICT;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
        };
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        isClosed = true;
        inbound.onEnd();
    }

    /// The other side reset the connection, or it timed out.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var unused = channel.close();
    }
}
